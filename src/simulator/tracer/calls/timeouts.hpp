#pragma once

#include <cerrno>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

// The timeouts of poll(2), select(2) and epoll_wait(2), for Call::times_out_after().

/// A negative number waits for ever.
[[nodiscard]] inline Nanos timeout_of_milliseconds(int count) { return count < 0 ? kNever : count * kMillisecond; }

/// A timespec or a timeval in the program's memory; null waits for ever. It is read only until the call has its deadline.
template <class Time>
[[nodiscard]] Nanos timeout_stored_at(const Call& call, Address address) {
  if (address == 0 || call.has_waited()) return kNever;
  const Nanos timeout = nanos_of(call.get<Time>(address));
  if (timeout < 0) throw Failure{EINVAL};
  return timeout;
}

}  // namespace clio::tracer
