// What a name or value may hold and no terminal should get raw: right-to-left overrides make a report say something else than it says.
// Tested by: tests/analysis/report/words_test.cpp, tests/checker/history/value_test.cpp.
#include "checker/support/unprintable.hpp"

#include <utf8cpp/utf8/unchecked.h>

#include <cstdio>
#include <iterator>

#include "checker/support/characters.hpp"

namespace clio {

Unprintable unprintable_at(std::string_view text, std::size_t at) {
  if (at >= text.size()) return {};
  const CodePoint next = code_point_at(text, at);
  return is_unprintable(next.value) ? Unprintable{next.value, next.bytes} : Unprintable{};
}

bool has_unprintable(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (unprintable_at(text, i).bytes != 0) return true;
  }
  return false;
}

void append_escape(std::string& out, char32_t character) {
  std::string bytes;
  append_utf8(bytes, character);
  std::u16string units;
  utf8::unchecked::utf8to16(bytes.begin(), bytes.end(), std::back_inserter(units));
  for (const char16_t unit : units) {
    char escape[sizeof "\\uffff"];
    out.append(escape, static_cast<std::size_t>(std::snprintf(escape, sizeof escape, "\\u%04x", unsigned{unit})));
  }
}

}  // namespace clio
