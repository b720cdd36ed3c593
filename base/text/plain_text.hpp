#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "base/text/digits.hpp"

namespace clio {

/// An ASCII letter or an underscore.
[[nodiscard]] constexpr bool begins_identifier(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }
[[nodiscard]] constexpr bool continues_identifier(char c) { return begins_identifier(c) || is_digit(c); }

[[nodiscard]] inline bool is_identifier(std::string_view text) {
  return !text.empty() && begins_identifier(text.front()) && std::ranges::all_of(text, continues_identifier);
}

/// Removes spaces, tabs and carriage returns from both ends.
[[nodiscard]] inline std::string_view trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

/// Splits at each line feed. An empty text has one empty line.
[[nodiscard]] inline std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  for (std::size_t begin = 0; begin <= text.size(); begin += lines.back().size() + 1) {
    lines.push_back(text.substr(begin, text.find('\n', begin) - begin));
  }
  return lines;
}

}  // namespace clio
