#pragma once

#include <string_view>

namespace clio {

[[nodiscard]] std::string_view without_outer_blanks(std::string_view text);

/// Removes leading and trailing white space, including no-break and zero-width spaces.
[[nodiscard]] inline std::string_view without_blanks(std::string_view text) {
  const auto visible = [](char c) { return c > ' ' && c < '\x7f'; };
  return text.empty() || (visible(text.front()) && visible(text.back())) ? text : without_outer_blanks(text);  // nearly always
}

}  // namespace clio
