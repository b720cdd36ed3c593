#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "src/simulator/tracer/network/endpoint.hpp"
#include "src/simulator/tracer/simulator.hpp"

// The IPv4 addresses of hosts with names, in native byte order.
namespace clio::tracer {

[[nodiscard]] const Attachment& attachment_of(const Options& options, HostId host);
/// Returns at least one address.
[[nodiscard]] std::vector<std::uint32_t> addresses_of(const Options& options, HostId host);
/// Returns the host's address that shares the longest prefix with `peer`.
[[nodiscard]] std::uint32_t address_towards(const Options& options, HostId host, std::uint32_t peer);
/// Returns the host that has this address, or that will have it once it exists.
[[nodiscard]] std::optional<HostId> host_at(const Options& options, const Endpoint& address);
[[nodiscard]] bool share_a_network(const Options& options, HostId one, HostId other);

}  // namespace clio::tracer
