#pragma once

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/formats/jepsen/event.hpp"
#include "adapters/formats/jepsen/words.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// A fast path for machine-written events, several times as fast as the token-based reader. It accepts only events that fit on one line and
/// have only Jepsen's standard fields, a numeric process and an integer time. The value must be nil, a number, a name, a string without
/// escapes, or a vector of these. The caller passes all other events to the token-based reader. Both readers give the same result for an
/// event that both accept.
class PlainEventReader {
 public:
  /// Precondition: `text` is UTF-8.
  PlainEventReader(std::string_view text, edn::Syntax syntax)
      : text_(text.size() < kLookedAt ? "" : text.substr(0, text.rfind('}', text.size() - kLookedAt) + 1)),
        syntax_(syntax) {}  // npos + 1 is 0

  /// Reads the event whose opening brace is just before `at`. Returns null if the token-based reader must handle it. The result is valid
  /// until the next call. Cost: O(length), without allocation.
  [[nodiscard]] const Event* read(std::size_t at, std::size_t line, Words& words);
  /// Returns the position of the closing brace of the event that read() last returned.
  [[nodiscard]] std::size_t end() const { return end_; }

 private:
  /// The number of bytes that this reader looks ahead. Events this close to the end of the text are left to the token-based reader.
  static constexpr std::size_t kLookedAt = 32;

  template <edn::Syntax kSyntax>
  class Cursor;
  template <edn::Syntax kSyntax>
  bool read_members(std::size_t at, Words& words);
  Function function(std::string_view name, Words& words);

  std::string_view text_;  ///< cut to end with '}', so that scanning a token needs no bounds check (except in a quoted string)
  edn::Syntax syntax_;
  Event event_;  ///< fields that this reader does not parse stay empty
  std::size_t end_ = 0;
  std::vector<std::pair<std::string_view, Function>> functions_;  ///< caches the meanings of the first few distinct :f names
};

}  // namespace clio::jepsen
