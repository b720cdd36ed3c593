#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Joins items as "a", "a and b" or "a, b and c". `text_of` is the member or function that returns an item's text.
template <class Items = std::vector<std::string>, class TextOf = std::identity>
[[nodiscard]] std::string listed(const Items& items, std::string_view last = "and", const TextOf& text_of = {}) {
  std::string text;
  std::size_t left = std::size(items);
  for (const auto& item : items) {
    if (left != std::size(items)) text.append(left == 1 ? " " : ", ").append(left == 1 ? std::string(last) + " " : "");
    text.append(std::invoke(text_of, item));
    --left;
  }
  return text;
}

}  // namespace clio
