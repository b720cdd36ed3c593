#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace clio {

/// Appends each name in `more` that `list` does not already contain. In both strings, names are separated by ", ".
inline void add_names(std::string& list, std::string_view more) {
  if (list == more) return;
  while (!more.empty()) {
    const std::string name(more.substr(0, more.find(", ")));
    more.remove_prefix(std::min(more.size(), name.size() + 2));
    if (!(", " + list + ", ").contains(", " + name + ", ")) list += (list.empty() ? "" : ", ") + name;
  }
}

}  // namespace clio
