#pragma once

#include <cerrno>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

// The timeouts of poll(2), select(2) and epoll_wait(2), for Call::times_out_after().

/// Converts a timeout in milliseconds. A negative number means no timeout.
[[nodiscard]] inline Nanos timeout_of_milliseconds(int count) { return count < 0 ? kNever : count * kMillisecond; }

/// Reads a timespec or timeval from the program's memory. A null address means no timeout. If the call has already waited, this skips the
/// read and returns kNever, because Call::times_out_after() uses only the first timeout that it is given.
template <class Time>
[[nodiscard]] Nanos timeout_stored_at(const Call& call, Address address) {
  if (address == 0 || call.has_waited()) return kNever;
  const Nanos timeout = nanos_of(call.get<Time>(address));
  if (timeout < 0) throw Failure{EINVAL};
  return timeout;
}

}  // namespace clio::tracer
