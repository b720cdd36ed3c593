#pragma once

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>

namespace clio::tracer {

/// Returns the bytes of a kernel structure.
template <class T>
[[nodiscard]] std::string raw_bytes(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

/// The inverse of raw_bytes(). Missing bytes are 0.
template <class T>
[[nodiscard]] T from_raw_bytes(std::string_view bytes) {
  T value{};
  if (!bytes.empty()) std::memcpy(&value, bytes.data(), std::min(sizeof value, bytes.size()));
  return value;
}

}  // namespace clio::tracer
