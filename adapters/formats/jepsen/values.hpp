#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/edn/lexer.hpp"
#include "checker/history/history.hpp"

namespace clio::jepsen {

/// A form of the file in a message: on one line, shortened to `characters`.
[[nodiscard]] std::string shown(std::string_view form, std::size_t characters = 40);

/// Makes values and keys of forms. A keyword or symbol becomes the string of its name; a name that stands there in two ways, :x and "x", is an error, which spelling_errors() tells, because they differ and
/// their values would not.
class ValueReader {
 public:
  /// What becomes of forms without a counterpart among a history's values: maps, sets, characters, tagged forms such as #object[...], ratios, exact decimals, greater integers.
  enum class Others : std::uint8_t {
    refused,
    texts,  ///< they become strings of their text, which is the same for equal forms; and as keys, all but nil
  };
  explicit ValueReader(HistoryBuilder& builder, Others others = Others::refused) : builder_(builder), others_(others) {}

  /// The form whose first token the lexer has just handed out, up to its end. On failure message() says what was found and what was expected.
  [[nodiscard]] std::optional<ValueId> value(edn::Lexer& lexer);
  /// The elements of a vector, list or set as an array. Refused: anything else, and an element of a set that is there twice.
  [[nodiscard]] std::optional<ValueId> collection(edn::Lexer& lexer);
  /// A key's name: an integer or a string.
  [[nodiscard]] std::optional<KeyId> key(edn::Lexer& lexer);
  [[nodiscard]] const std::string& message() const { return message_; }

  /// One for each name that stands both as a keyword and as a string, sorted.
  [[nodiscard]] std::vector<std::string> spelling_errors() const;

 private:
  bool read(edn::Lexer& lexer, Value& out, std::size_t depth);
  bool elements(edn::Lexer& lexer, Value::Array& out, std::size_t depth);
  std::string text_of(edn::Lexer& lexer);
  bool refuse(const edn::Lexer& lexer, std::string_view expected);
  void note(std::string_view name, unsigned spelling);

  HistoryBuilder& builder_;
  Others others_;
  std::string message_;
  struct Hash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const { return hash_string(text); }
  };
  std::unordered_map<std::string, unsigned, Hash, std::equal_to<>> spellings_;
};

}  // namespace clio::jepsen
