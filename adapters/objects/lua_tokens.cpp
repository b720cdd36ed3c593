// Tested by tests/adapters/objects/.
#include "adapters/objects/lua_tokens.hpp"

#include <iterator>
#include <string>

namespace clio::lua {
namespace {

bool digit(char c) { return c >= '0' && c <= '9'; }
bool letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

constexpr std::string_view kWords[] = {"and", "break", "do",  "else", "elseif", "end",    "false",  "for",  "function", "goto",  "if",
                                       "in",  "local", "nil", "not",  "or",     "repeat", "return", "then", "true",     "until", "while"};
constexpr std::string_view kLongSymbols[] = {"...", "..", "==", "~=", "<=", ">=", "//", "::", "<<", ">>"};

}  // namespace

Tokens::Tokens(std::string_view text) : rest_(text) {
  for (Token next = take(); next.type != Token::none; next = take()) all_.push_back(next);
}

void Tokens::drop(std::string_view function) {
  std::size_t depth = 0, named = 0;
  std::size_t begin = all_.size(), end = 0;  // of the function, once they are known
  for (std::size_t i = 0; i < all_.size(); ++i) {
    const Token &t = all_[i], &last = (*this)[i == 0 ? all_.size() : i - 1];
    if (t.type == Token::name && t == function && !(last == ".")) ++named;
    if (t == "function" || t == "if" || t == "do" || t == "repeat") {
      if (depth++ == 0 && t == "function" && (*this)[i + 1] == function && !(last == "local")) begin = i;
    } else if ((t == "end" || t == "until") && depth > 0 && --depth == 0 && begin < i && end == 0) {
      end = i + 1;
    }
  }
  if (named == 1 && end != 0)
    all_.erase(all_.begin() + static_cast<std::ptrdiff_t>(begin), all_.begin() + static_cast<std::ptrdiff_t>(end));
}

Token Tokens::take() {
  for (;;) {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n\f\v"), rest_.size()));
    if (!rest_.starts_with("--")) break;
    rest_.remove_prefix(2);
    const std::size_t size = size_in_brackets();
    rest_.remove_prefix(std::min(size != 0 ? size : rest_.find_first_of("\r\n"), rest_.size()));
  }
  if (rest_.empty()) return {};
  if (const std::size_t size = size_in_brackets(); size != 0) return cut(Token::text, size);
  const char first = rest_.front();
  if (first == '"' || first == '\'') {
    std::size_t end = 1;
    while (end < rest_.size() && rest_[end] != first) end += rest_[end] == '\\' ? 2 : 1;
    return cut(Token::text, end + 1);
  }
  if (letter(first) || digit(first)) {
    const auto end = std::ranges::find_if_not(rest_, [](char c) { return letter(c) || digit(c); });
    const std::string_view written = rest_.substr(0, static_cast<std::size_t>(end - rest_.begin()));
    const bool whole = std::ranges::all_of(written, digit);
    const bool known = std::ranges::contains(kWords, written);
    return cut(whole ? Token::number : digit(first) ? Token::symbol : known ? Token::word : Token::name, written.size());
  }
  for (const std::string_view symbol : kLongSymbols) {
    if (rest_.starts_with(symbol)) return cut(Token::symbol, symbol.size());
  }
  return cut(Token::symbol, 1);
}

/// Of a text or comment in long brackets, such as [[...]] and [==[...]==]; 0 where there is none.
std::size_t Tokens::size_in_brackets() const {
  if (!rest_.starts_with('[')) return 0;
  const std::size_t level = std::min(rest_.find_first_not_of('=', 1), rest_.size()) - 1;
  if (rest_.substr(level + 1, 1) != "[") return 0;
  const std::size_t end = rest_.find("]" + std::string(level, '=') + "]", level + 2);
  return end == std::string_view::npos ? rest_.size() : end + level + 2;
}

Token Tokens::cut(Token::Type type, std::size_t size) {
  const std::string_view written = rest_.substr(0, size);
  rest_.remove_prefix(written.size());
  return {type, written};
}

}  // namespace clio::lua
