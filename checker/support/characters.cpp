// Tested by tests/adapters/encoding_test.cpp.
#include "checker/support/characters.hpp"

#include <utf8cpp/utf8/unchecked.h>

#include <iterator>

namespace clio {

CodePoint code_point_at(std::string_view text, std::size_t at) {
  constexpr std::size_t kBytesMax = 4;
  const auto first = static_cast<unsigned char>(text[at]);
  if (first <= '\x7F') return {first};
  const std::string_view next = text.substr(at, kBytesMax);
  auto end = next.begin();
  if (utf8::find_invalid(next.begin(), next.end()) == end) return {.value = U'\uFFFD', .is_valid = false};
  const char32_t value = utf8::unchecked::next(end);
  return {value, static_cast<std::size_t>(end - next.begin())};
}

std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (std::size_t at = 0; at < text.size(); at += code_point_at(text, at).bytes) ++count;
  return count;
}

std::string_view whole_characters(std::string_view text, std::size_t bytes) {
  if (text.size() <= bytes) return text;
  for (std::size_t back = 1; back <= 3 && back <= bytes; ++back) {
    if (code_point_at(text, bytes - back).bytes > back) return text.substr(0, bytes - back);
  }
  return text.substr(0, bytes);
}

void append_utf8(std::string& text, char32_t character) { utf8::unchecked::append(character, std::back_inserter(text)); }

}  // namespace clio
