#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace clio {

/// Joins the items' texts, separated by `between`. `text_of` is the member or function that returns an item's text.
template <class Items, class TextOf = std::identity>
[[nodiscard]] std::string joined(const Items& items, std::string_view between, const TextOf& text_of = {}) {
  std::string text;
  for (const auto& item : items) text.append(text.empty() ? "" : between).append(std::invoke(text_of, item));
  return text;
}

}  // namespace clio
