#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

namespace clio {

// The one door to nlohmann's parser for text from outside. That parser takes any depth, but copying, comparing and printing a tree recurse,
// so a deep tree overflows the stack. Tested by tests/adapters/shallow_json_test.cpp.

/// Far more than any file of Clio's needs.
inline constexpr std::size_t kJsonTreeDepthMax = 128;

/// The position of the first bracket that opens more than kJsonTreeDepthMax levels, if there is one.
[[nodiscard]] inline std::optional<std::size_t> first_too_deep(std::string_view text) {
  std::size_t depth = 0;
  bool in_string = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') in_string = !in_string;
    if (in_string && c == '\\') ++i;
    if (in_string) continue;
    if ((c == '[' || c == '{') && ++depth > kJsonTreeDepthMax) return i;
    if ((c == ']' || c == '}') && depth > 0) --depth;
  }
  return std::nullopt;
}

/// Parses as nlohmann's `Tree` does, with the same further arguments. A text that is nested too deeply fails like one that is cut off
/// there.
template <class Tree, class... Arguments>
[[nodiscard]] Tree parse_shallow(std::string_view text, Arguments&&... arguments) {
  return Tree::parse(text.substr(0, first_too_deep(text).value_or(text.size())), std::forward<Arguments>(arguments)...);
}

}  // namespace clio
