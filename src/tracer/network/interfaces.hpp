#pragma once

#include "src/tracer/call.hpp"

namespace clio::tracer {

inline constexpr std::string_view kLoopbackName = "lo";
inline constexpr int kLoopbackIndex = 1, kLoopbackMtu = 65'536;

/// An ioctl(2) of netdevice(7) on a socket. The only interface is "lo", and nothing can change it. The JVM lists interfaces this way.
[[nodiscard]] Outcome control_interface(const Call& call);

}  // namespace clio::tracer
