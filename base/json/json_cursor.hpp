#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/edn/lexer.hpp"
#include "checker/history/history.hpp"

namespace clio {

/// A place in a JSON text, for readers of whole documents that arrange them as they like: whoever reads takes the punctuation, goes back where he has to, and never holds
/// what he skips. After each method the place is behind what was taken, or where it was if nothing was. Precondition: the text is UTF-8. Memory: none beyond the text.
class JsonCursor {
 public:
  explicit JsonCursor(std::string_view text) : lexer_(text, edn::Syntax::json) {}

  /// 1-based line of the next token.
  [[nodiscard]] std::size_t line() { return place().line; }
  [[nodiscard]] bool at_end() {
    lexer_.skip_json_space();
    return lexer_.at_ == lexer_.text_.size();
  }
  /// The first character of the next token, NUL at the end.
  [[nodiscard]] char next() { return at_end() ? '\0' : lexer_.text_[lexer_.at_]; }
  bool take(char token) {
    if (at_end() || lexer_.text_[lexer_.at_] != token) return false;
    ++lexer_.at_;
    return true;
  }
  /// true, false, null or NaN, as a whole word.
  bool take_word(std::string_view word);
  /// An integer from -2^63 to 2^64 - 1, without point and exponent.
  std::optional<Value> integer();
  /// A string without escapes, as names of members are.
  std::optional<std::string_view> plain_string();
  /// Any string.
  std::optional<std::string> string();
  /// Any value, at most edn::kDepthMax arrays and objects deep. False where it is no JSON; the place is then where that is seen, and fault() says why.
  bool skip_value() { return token() != edn::Token::fault && lexer_.skip(); }

  /// Where the next token begins, and what of the text lies between such a place and this one. Precondition of go_to: `place` is of this text.
  struct Place {
    std::size_t at = 0, line = 1, line_begin = 0;
  };
  [[nodiscard]] Place place() {
    lexer_.skip_json_space();
    return {lexer_.at_, lexer_.line_, lexer_.line_begin_};
  }
  void go_to(const Place& place) {
    lexer_.at_ = place.at;
    lexer_.line_ = place.line;
    lexer_.line_begin_ = place.line_begin;
  }
  [[nodiscard]] std::string_view since(const Place& place) const { return lexer_.text_.substr(place.at, lexer_.at_ - place.at); }

  /// What stands here instead of what was expected, with its line and column.
  [[nodiscard]] InputError wrong(std::string_view expected);
  /// Why what stood here was no value or no string.
  [[nodiscard]] InputError fault() {
    return lexer_.token() == edn::Token::end ? wrong("a JSON value") : InputError{lexer_.fault().line, lexer_.fault().in_file()};
  }

 private:
  /// The next token, as if nothing stood before it.
  edn::Token token() {
    lexer_.depth_ = 0;
    return lexer_.next();
  }

  edn::Lexer lexer_;
};

}  // namespace clio
