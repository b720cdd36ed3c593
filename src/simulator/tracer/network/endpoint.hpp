#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// The network 10.0.0.0/16, in native byte order. The simulated hosts get their addresses from it if Options::host_names is set.
inline constexpr std::uint32_t kHostsNetwork = 0x0a00'0000, kHostsNetmask = 0xffff'0000;
[[nodiscard]] constexpr std::uint32_t ip_of(HostId host) { return kHostsNetwork + 1 + host; }

/// An IP address and a port. An IPv4 address is kept in its mapped form, ::ffff:a.b.c.d.
struct Endpoint {
  std::array<std::uint8_t, 16> ip{};
  std::uint16_t port = 0;

  /// 0.0.0.0 or ::, with port 0.
  [[nodiscard]] static Endpoint wildcard(int family);
  /// Returns the address of a host in a run that sets Options::host_names.
  [[nodiscard]] static Endpoint of_host(HostId host, std::uint16_t with_port);
  /// Reads a sockaddr_in or a sockaddr_in6. Throws Failure{EINVAL} if it is too short, and Failure{EAFNOSUPPORT} if it is neither.
  [[nodiscard]] static Endpoint parse(std::string_view name);

  [[nodiscard]] bool is_v4() const;
  [[nodiscard]] bool is_wildcard() const;
  /// True for a loopback address (127.0.0.0/8 or ::1) or a wildcard address. These exist on every host.
  [[nodiscard]] bool is_local() const;
  /// The inverse of of_host(): returns the host number for this address, even if that host does not exist.
  [[nodiscard]] std::optional<HostId> host() const;
  /// Returns 127.0.0.1 or ::1, whichever has the IP version of this address, with the given port.
  [[nodiscard]] Endpoint loopback(std::uint16_t with_port) const;
  /// Returns the sockaddr that a socket of this family reports.
  [[nodiscard]] std::string name(int family) const;
  /// "127.0.0.1:80" or "[::1]:80".
  [[nodiscard]] std::string text() const;

  bool operator==(const Endpoint&) const = default;
};

/// Returns the family of a sockaddr. Throws Failure{EINVAL} if `name` is too short to contain one.
[[nodiscard]] int family_of(std::string_view name);

}  // namespace clio::tracer
