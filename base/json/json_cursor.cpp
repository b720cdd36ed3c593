#include "base/json/json_cursor.hpp"

#include <bit>
#include <cstring>

#include "base/text/digits.hpp"
#include "base/text/line_cursor.hpp"

namespace clio {

bool JsonCursor::take_word(std::string_view word) {
  if (next() != word.front()) return false;
  const std::string_view rest = lexer_.text_.substr(lexer_.at_);
  const char after = rest.size() > word.size() ? rest[word.size()] : '\0';
  if (!rest.starts_with(word) || is_digit(after) || after == '_' || ((after | 0x20) >= 'a' && (after | 0x20) <= 'z')) return false;
  lexer_.at_ += word.size();
  return true;
}

std::optional<Value> JsonCursor::integer() {
  const Place begin = place();
  std::optional<Value> integer = token() == edn::Token::number ? lexer_.integer() : std::nullopt;
  if (!integer) go_to(begin);
  return integer;
}

std::optional<std::string_view> JsonCursor::plain_string() {
  if (next() != '"') return std::nullopt;
  const std::string_view rest = lexer_.text_.substr(lexer_.at_ + 1);
  constexpr std::uint64_t kOnes = 0x0101010101010101u, kHighest = 0x8080808080808080u;
  const auto below = [](std::uint64_t bytes, unsigned limit) { return (bytes - kOnes * limit) & ~bytes & kHighest; };  // exact for the lowest such byte
  std::size_t size = 0;
  for (std::uint64_t ends = 0; std::endian::native == std::endian::little && ends == 0 && rest.size() - size >= 8;) {
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, rest.data() + size, 8);
    ends = below(bytes ^ (kOnes * '"'), 1) | below(bytes ^ (kOnes * '\\'), 1) | below(bytes, 0x20);
    size += static_cast<std::size_t>(std::countr_zero(ends)) / 8;
  }
  while (size < rest.size() && rest[size] != '"' && rest[size] != '\\' && static_cast<unsigned char>(rest[size]) >= 0x20) ++size;
  if (size == rest.size() || rest[size] != '"') return std::nullopt;
  lexer_.at_ += size + 2;
  return rest.substr(0, size);
}

std::optional<std::string> JsonCursor::string() {
  if (token() != edn::Token::string) return std::nullopt;
  return std::string(lexer_.text());
}

InputError JsonCursor::wrong(std::string_view expected) {
  const auto [at, line, line_begin] = place();
  const std::string_view text = lexer_.text_;
  const std::size_t end = text.find('\n', at);
  LineCursor here(text.substr(line_begin, (end == std::string_view::npos ? text.size() : end) - line_begin));
  here.go_to(at - line_begin);
  return {line, here.wrong(expected) + std::string(at == text.size() ? edn::kCutOff : "")};
}

}  // namespace clio
