#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Splits a list such as "crash,loss=0.5" at its commas. Empty items are kept, so the result has at least one item.
[[nodiscard]] inline std::vector<std::string> split_at_commas(std::string_view list) {
  std::vector<std::string> items;
  for (std::size_t begin = 0, end = 0; end != std::string_view::npos; begin = end + 1) {
    end = list.find(',', begin);
    items.emplace_back(list.substr(begin, end - begin));
  }
  return items;
}

}  // namespace clio
