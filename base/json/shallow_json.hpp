#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

namespace clio {

// Parse external text with the functions below, and never directly with nlohmann's JSON library. The library parses any depth, but it
// copies, compares and prints trees recursively, so a deep tree overflows the stack. Tested by tests/adapters/shallow_json_test.cpp.

/// The maximum nesting depth, far more than any of Clio's files needs.
inline constexpr std::size_t kJsonTreeDepthMax = 128;

/// Returns the position of the first bracket that is nested deeper than kJsonTreeDepthMax, if there is one.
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

/// Calls nlohmann's `Tree::parse`, forwarding `arguments`. If the text is nested too deeply, parsing fails as if the text ended at the
/// first bracket that exceeds the limit.
template <class Tree, class... Arguments>
[[nodiscard]] Tree parse_shallow(std::string_view text, Arguments&&... arguments) {
  return Tree::parse(text.substr(0, first_too_deep(text).value_or(text.size())), std::forward<Arguments>(arguments)...);
}

}  // namespace clio
