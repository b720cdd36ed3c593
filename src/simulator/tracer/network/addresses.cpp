// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/tracer/network/addresses.hpp"

#include <algorithm>

namespace clio::tracer {
namespace {

/// Returns the address of host 0. Hosts without a fixed address are in 10.0.0.0/16, or else in the first such network without fixed ones.
std::uint32_t first_chosen_address(const Options& options) {
  std::uint32_t first = ip_of(0);
  const auto is_in_network = [&](std::uint32_t address) { return ((address ^ first) & kHostsNetmask) == 0; };
  const auto collides = [&](const auto& host) { return std::ranges::any_of(host.second.attachment.addresses, is_in_network); };
  while (std::ranges::any_of(options.containers, collides)) first += ~kHostsNetmask + 1;
  return first;
}

}  // namespace

const Attachment& attachment_of(const Options& options, HostId host) {
  static const Attachment kUsual;
  const auto found = options.containers.find(host);
  return found == options.containers.end() ? kUsual : found->second.attachment;
}

std::vector<std::uint32_t> addresses_of(const Options& options, HostId host) {
  const std::vector<std::uint32_t>& fixed = attachment_of(options, host).addresses;
  return fixed.empty() ? std::vector{first_chosen_address(options) + host} : fixed;
}

std::uint32_t address_towards(const Options& options, HostId host, std::uint32_t peer) {
  return std::ranges::min(addresses_of(options, host), {}, [peer](std::uint32_t own) { return own ^ peer; });
}

std::optional<HostId> host_at(const Options& options, const Endpoint& address) {
  if (options.host_names.empty() || !address.is_v4()) return std::nullopt;
  for (const auto& [host, container] : options.containers) {
    if (std::ranges::count(container.attachment.addresses, address.v4()) > 0) return host;
  }
  const HostId host = address.v4() - first_chosen_address(options);
  return host < ~kHostsNetmask && attachment_of(options, host).addresses.empty() ? std::optional(host) : std::nullopt;
}

bool share_a_network(const Options& options, HostId one, HostId other) {
  const std::set<std::string>&ones = attachment_of(options, one).networks, &others = attachment_of(options, other).networks;
  return ones.empty() || others.empty() || std::ranges::find_first_of(ones, others) != ones.end();
}

}  // namespace clio::tracer
