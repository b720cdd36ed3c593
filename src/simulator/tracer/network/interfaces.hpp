#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// A network interface. Its IPv4 addresses are in host byte order.
struct Interface {
  std::string name;
  int index = 0, mtu = 0;
  std::uint16_t type = 0, flags = 0;  ///< an ARPHRD_* constant, and IFF_* flags
  std::uint32_t address = 0, netmask = 0, broadcast = 0;
  std::string hardware_address;  ///< six bytes
};

/// Returns the calling host's interfaces: "lo", followed by "eth0" and so on if Options::host_names is set. Programs cannot change the
/// interfaces.
[[nodiscard]] std::vector<Interface> interfaces_of(const Call& call);

/// Handles the socket ioctls that query network interfaces (netdevice(7)). The JVM uses them to list the interfaces.
[[nodiscard]] Outcome control_interface(const Call& call);

}  // namespace clio::tracer
