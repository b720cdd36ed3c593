#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

inline constexpr std::uint16_t kDnsPort = 53;

/// Resolvers ask DNS only for names that /etc/hosts lacks. This tells the user of such a name, and returns the response that it does not
/// exist. Returns nothing if the datagram is not a query.
[[nodiscard]] std::optional<std::string> reject_dns_query(const Call& call, std::string_view query);

}  // namespace clio::tracer
