// Tested by tests/adapters/step_lines_test.cpp.
#include "base/text/look_alike.hpp"

#include "base/text/blanks.hpp"
#include "checker/support/unprintable.hpp"

namespace clio {

std::string look_of(std::string_view text) {
  constexpr std::string_view kNoBreakSpace = "\u00a0";
  std::string look;
  for (std::size_t at = 0; at < text.size();) {
    if (const std::size_t hidden = unprintable_at(text, at).bytes; hidden != 0) {
      at += hidden;
    } else if (text.substr(at).starts_with(kNoBreakSpace)) {
      look += ' ';
      at += kNoBreakSpace.size();
    } else {
      const char c = text[at++];
      look += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
  }
  return std::string(without_blanks(look));
}

std::optional<std::string_view> in_python_bytes(std::string_view text) {
  if (text.size() <= 3 || !text.starts_with("b'") || !text.ends_with('\'')) return std::nullopt;
  return text.substr(2, text.size() - 3);
}

}  // namespace clio
