// Measures how many columns text takes in a terminal. Characters of ambiguous width take one, as in terminals outside East Asia.
//
// Tested by tests/analysis/draw/picture_test.cpp.
#include <utf8proc.h>

#include "checker/support/characters.hpp"
#include "src/support/text/words.hpp"

namespace clio {

std::size_t columns_of_character(char32_t character) {
  constexpr char32_t kFirstCombining = 0x300;  // controls and the soft hyphen lie below, and Clio gives them a column
  if (character < kFirstCombining) return 1;
  const bool joins_hangul_syllable = (character >= 0x1160 && character <= 0x11FF) || (character >= 0xD7B0 && character <= 0xD7FF);
  return joins_hangul_syllable ? 0 : static_cast<std::size_t>(utf8proc_charwidth(static_cast<utf8proc_int32_t>(character)));
}

std::size_t columns(std::string_view text) {
  std::size_t count = 0;
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint next = code_point_at(text, at);
    count += columns_of_character(next.value);
    at += next.bytes;
  }
  return count;
}

}  // namespace clio
