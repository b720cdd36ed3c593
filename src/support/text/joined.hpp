#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace clio {

/// The items' texts with `between` between them. `text_of`: the member or function that answers an item's text.
template <class Items, class TextOf = std::identity>
[[nodiscard]] std::string joined(const Items& items, std::string_view between, const TextOf& text_of = {}) {
  std::string text;
  for (const auto& item : items) text.append(text.empty() ? "" : between).append(std::invoke(text_of, item));
  return text;
}

}  // namespace clio
