#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace clio {

inline constexpr char kEscape = '\x1b';

/// Returns the position just after the escape sequence that starts at `at`. The sequence may be a control sequence (ESC [ ... letter), an
/// operating system command (ESC ] ... BEL or ESC \), or ESC followed by optional punctuation and one more character.
[[nodiscard]] inline std::size_t end_of_escape(std::string_view text, std::size_t at) {
  std::size_t end = at + 1;
  const char kind = end < text.size() ? text[end] : '\0';
  const auto is_final = [](char c) { return c >= '@' && c <= '~'; };
  if (kind == ']') {
    while (end < text.size() && text[end] != '\a' && text[end] != kEscape && text[end] != '\n') ++end;
    if (end < text.size() && text[end] == kEscape) ++end;
    return end < text.size() && text[end] != '\n' ? end + 1 : end;
  }
  if (kind == '[') {
    ++end;
    while (end < text.size() && text[end] >= ' ' && text[end] < '@') ++end;
    return end < text.size() && is_final(text[end]) ? end + 1 : end;
  }
  while (end < text.size() && text[end] >= ' ' && text[end] < '0') ++end;
  return end < text.size() && text[end] > ' ' ? end + 1 : end;
}

/// Removes colours and other terminal escape sequences.
[[nodiscard]] inline std::string without_escapes(std::string_view text) {
  std::string plain;
  plain.reserve(text.size());
  while (!text.empty()) {
    const std::size_t escape = std::min(text.find(kEscape), text.size());
    plain += text.substr(0, escape);
    text.remove_prefix(escape == text.size() ? escape : end_of_escape(text, escape));
  }
  return plain;
}

}  // namespace clio
