#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// The network 10.0.0.0/16, in native byte order. Hosts with names usually get their addresses from it (addresses.hpp).
inline constexpr std::uint32_t kHostsNetwork = 0x0a00'0000, kHostsNetmask = 0xffff'0000;
[[nodiscard]] constexpr std::uint32_t ip_of(HostId host) { return kHostsNetwork + 1 + host; }

/// An IP address and a port. An IPv4 address is kept in its mapped form, ::ffff:a.b.c.d.
struct Endpoint {
  std::array<std::uint8_t, 16> ip{};
  std::uint16_t port = 0;

  /// 0.0.0.0 or ::, with port 0.
  [[nodiscard]] static Endpoint wildcard(int family);
  /// `address` is in native byte order.
  [[nodiscard]] static Endpoint of_v4(std::uint32_t address, std::uint16_t with_port);
  /// Reads a sockaddr_in or a sockaddr_in6. Throws Failure{EINVAL} if it is too short, and Failure{EAFNOSUPPORT} if it is neither.
  [[nodiscard]] static Endpoint parse(std::string_view name);

  [[nodiscard]] bool is_v4() const;
  [[nodiscard]] bool is_wildcard() const;
  /// True for a loopback address (127.0.0.0/8 or ::1) or a wildcard address. These exist on every host.
  [[nodiscard]] bool is_local() const;
  /// The inverse of of_v4().
  [[nodiscard]] std::uint32_t v4() const;
  /// Returns 127.0.0.1 or ::1, whichever has the IP version of this address, with the given port.
  [[nodiscard]] Endpoint loopback(std::uint16_t with_port) const;
  /// Returns the sockaddr that a socket of this family reports.
  [[nodiscard]] std::string name(int family) const;
  /// "127.0.0.1" or "::1".
  [[nodiscard]] std::string ip_text() const;
  /// "127.0.0.1:80" or "[::1]:80".
  [[nodiscard]] std::string text() const;

  bool operator==(const Endpoint&) const = default;
};

/// Returns the family of a sockaddr. Throws Failure{EINVAL} if `name` is too short to contain one.
[[nodiscard]] int family_of(std::string_view name);

}  // namespace clio::tracer
