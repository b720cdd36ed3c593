#pragma once

#include <string>

#include "src/store/core/protocol.hpp"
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

/// Whether a node will ignore a message from now on, also after a restart, so that a search can forget it. False where in doubt.
[[nodiscard]] bool ignores_for_good(const Protocol& receiver, const Received& message);

}  // namespace clio::store
