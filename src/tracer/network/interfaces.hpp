#pragma once

#include "src/tracer/call.hpp"

namespace clio::tracer {

/// An ioctl(2) of netdevice(7) on a socket. The only interface is "lo", and nothing can change it. The JVM lists interfaces this way.
[[nodiscard]] Outcome control_interface(const Call& call);

}  // namespace clio::tracer
