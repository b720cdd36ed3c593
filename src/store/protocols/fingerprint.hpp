#pragma once

#include <string>
#include <string_view>

#include "src/store/core/entry.hpp"
#include "src/store/core/protocol.hpp"
#include "src/store/core/wire.hpp"

namespace clio::store {

/// Returns the concatenated wire encodings of the parts. Protocol::fingerprint() uses this to identify a node's state.
template <class... Parts>
[[nodiscard]] std::string bytes_of(const Parts&... parts) {
  std::string bytes;
  wire::Encoder encoder(bytes);
  (encoder.put(parts), ...);
  return bytes;
}

/// True if `receiver` will ignore the message from now on, even after a restart, so that a state-space search can discard the message.
/// Returns false if this is not certain.
[[nodiscard]] bool ignores_for_good(const Protocol& receiver, const Received& message);

/// True if the message only changes what its receiver will send when a timer fires. A search can discard such a message once no timer may
/// fire. Returns false if this is not certain.
[[nodiscard]] bool only_affects_timers(const Entry& protocol, std::string_view message);

}  // namespace clio::store
