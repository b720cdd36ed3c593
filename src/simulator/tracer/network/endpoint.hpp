#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// Named hosts are in the network 10.0.0.0/16. These numbers are in host byte order.
inline constexpr std::uint32_t kHostsNetwork = 0x0a00'0000, kHostsNetmask = 0xffff'0000;
[[nodiscard]] constexpr std::uint32_t ip_of(HostId host) { return kHostsNetwork + 1 + host; }

/// An IP address and a port. An IPv4 address is kept in its mapped form, ::ffff:a.b.c.d.
struct Endpoint {
  std::array<std::uint8_t, 16> ip{};
  std::uint16_t port = 0;

  /// 0.0.0.0 or ::, with port 0.
  [[nodiscard]] static Endpoint wildcard(int family);
  /// The address of a host in a run with names.
  [[nodiscard]] static Endpoint of_host(HostId host, std::uint16_t with_port);
  /// Reads a sockaddr_in or a sockaddr_in6. Throws Failure{EINVAL} if it is too short, and Failure{EAFNOSUPPORT} if it is neither.
  [[nodiscard]] static Endpoint parse(std::string_view name);

  [[nodiscard]] bool is_v4() const;
  [[nodiscard]] bool is_wildcard() const;
  /// True for the addresses that every host has: 127.0.0.0/8, ::1 and the wildcards.
  [[nodiscard]] bool is_local() const;
  /// The reverse of of_host(). The host need not exist.
  [[nodiscard]] std::optional<HostId> host() const;
  /// 127.0.0.1 or ::1, whichever has this address's version, with the given port.
  [[nodiscard]] Endpoint loopback(std::uint16_t with_port) const;
  /// The sockaddr that a socket of this family shows.
  [[nodiscard]] std::string name(int family) const;
  /// "127.0.0.1:80" or "[::1]:80".
  [[nodiscard]] std::string text() const;

  bool operator==(const Endpoint&) const = default;
};

/// The family of a sockaddr. Throws Failure{EINVAL} if it is too short to have one.
[[nodiscard]] int family_of(std::string_view name);

}  // namespace clio::tracer
