#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

inline constexpr std::uint16_t kDnsPort = 53;

/// Handles a DNS query: warns the user that the name does not resolve, and returns an NXDOMAIN response. Returns nullopt if the datagram is
/// not a query. Programs send queries only for names that are not in /etc/hosts.
[[nodiscard]] std::optional<std::string> reject_dns_query(const Call& call, std::string_view query);

}  // namespace clio::tracer
