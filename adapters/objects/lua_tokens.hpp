#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

namespace clio::lua {

/// A token of a Lua script, as written in the source.
struct Token {
  enum Type { none, word, name, number, text, symbol } type = none;  ///< word: a Lua keyword; number: a decimal integer
  std::string_view as_written = {};
  bool operator==(std::string_view written) const { return as_written == written && type != text; }
};

/// The tokens of a script, without whitespace and comments. The script must outlive them.
class Tokens {
 public:
  explicit Tokens(std::string_view text);

  /// Returns a token of type `none` if `i` is out of range.
  const Token& operator[](std::size_t i) const {
    static const Token none;
    return i < all_.size() ? all_[i] : none;
  }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  [[nodiscard]] bool contain(std::string_view name) const {
    return std::ranges::any_of(all_, [&](const Token& token) { return token.type == Token::name && token == name; });
  }
  /// Removes the tokens of the global function named `function`, so that an analysis ignores it. Does nothing if the script mentions the
  /// name anywhere else, since other code might call the function.
  void drop(std::string_view function);

 private:
  Token take();
  [[nodiscard]] std::size_t size_in_brackets() const;
  Token cut(Token::Type type, std::size_t size);

  std::string_view rest_;
  std::vector<Token> all_;
};

}  // namespace clio::lua
