#pragma once

#include <optional>
#include <string_view>

#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// The data type of a history and the layout of its values. Jepsen's files declare neither, so both are inferred from the whole file.
struct Form {
  enum class Keys : std::uint8_t {
    none,    ///< there is a single unnamed object
    fields,  ///< events have a :key
    tuples,  ///< values are vectors of a key and a value: Jepsen's independent keys
  };
  Object object = Object::register_;
  Keys keys = Keys::none;
  bool transactional = false;
  /// True if register values are pairs [VERSION VALUE] (learned_values.hpp). Such a file is recognised by reads whose invocation has the
  /// value [nil nil].
  bool versioned = false;
};

/// Infers the Form of a file. The operation names (:f) determine the data type. If the names are ambiguous (add and read fit both a counter
/// and a set), the result of the first read decides.
/// The file uses Keys::tuples if updates are invoked with [KEY VALUE], and operations without an argument (such as read and dequeue) with
/// [KEY nil]. If the file has only [KEY VALUE] updates, every KEY must also be a number or a name.
/// Returns an error if some reads have a key and others do not.
[[nodiscard]] Result<Form, InputError> find_form(const Log& log, std::string_view text, edn::Lexer& lexer, Dialect dialect);

[[nodiscard]] bool opens_list(const edn::Lexer& lexer);

/// Splits a [KEY VALUE] tuple into its two elements. Returns false if the value is not a tuple.
[[nodiscard]] bool split_tuple(const Span& span, std::string_view text, edn::Lexer& lexer, Span& key, Span& value);

/// Moves the lexer to the first token of the value, skipping the key of a tuple. Returns false if there is no value.
[[nodiscard]] bool seek_value(edn::Lexer& lexer, const Span& span, std::string_view text, bool tuple);

}  // namespace clio::jepsen
