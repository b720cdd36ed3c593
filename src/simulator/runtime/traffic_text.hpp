#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace clio {

[[nodiscard]] inline std::string size_of_traffic(std::size_t bytes) { return std::to_string(bytes) + (bytes == 1 ? " byte" : " bytes"); }

/// Formats a message between servers for the trace: "14 bytes: *1..$4..PING..". A dot replaces each byte that is not printable ASCII.
[[nodiscard]] inline std::string traffic_text(std::string_view bytes, std::size_t shown_max = 60) {
  std::string text = size_of_traffic(bytes.size()) + ": ";
  for (const char byte : bytes.substr(0, shown_max)) text += byte >= ' ' && byte <= '~' ? byte : '.';
  return text;
}

}  // namespace clio
