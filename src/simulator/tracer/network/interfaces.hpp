#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// A network interface. Its IPv4 addresses are in host byte order.
struct Interface {
  std::string_view name;
  int index = 0, mtu = 0;
  std::uint16_t type = 0, flags = 0;  ///< ARPHRD_ and IFF_
  std::uint32_t address = 0, netmask = 0, broadcast = 0;
  std::string hardware_address;  ///< six bytes
};

/// The interfaces of the caller's host: "lo", and then "eth0" if hosts have names. Nothing can change them.
[[nodiscard]] std::vector<Interface> interfaces_of(const Call& call);

/// An ioctl(2) of netdevice(7) on a socket. The JVM lists interfaces this way.
[[nodiscard]] Outcome control_interface(const Call& call);

}  // namespace clio::tracer
