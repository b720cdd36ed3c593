#pragma once

#include <string>

#include "src/store/core/wire.hpp"

namespace clio::store {

/// The parts in their wire encoding, one after the other, for Protocol::fingerprint().
template <class... Parts>
[[nodiscard]] std::string bytes_of(const Parts&... parts) {
  std::string bytes;
  wire::Encoder encoder(bytes);
  (encoder.put(parts), ...);
  return bytes;
}

}  // namespace clio::store
