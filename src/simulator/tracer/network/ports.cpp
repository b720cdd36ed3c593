#include "src/simulator/tracer/network/ports.hpp"

#include <algorithm>
#include <vector>

namespace clio::tracer {
namespace {

// Linux's range of ephemeral ports, cut into 64 parts.
constexpr std::uint64_t kFirstEphemeralPort = 32'768, kPortsOfHost = 441, kEphemeralPorts = 64 * kPortsOfHost;

bool covers_address(const Binding& binding, const Endpoint& address) {
  if (!binding.at.is_wildcard()) return binding.at.ip == address.ip;
  return binding.at.is_v4() ? address.is_v4() : !(binding.v6_only && address.is_v4());
}

bool may_share_port(const Binding& one, const Binding& other) {
  if (!covers_address(one, other.at) && !covers_address(other, one.at)) return true;
  return (one.reuses_port && other.reuses_port) || (one.reuses_address && other.reuses_address && !other.admit);
}

/// The most specific binding gets a packet. 0: it does not match.
int match_of_binding(const Binding& binding, const Endpoint& from, const Endpoint& to) {
  if (!(binding.admit || binding.take) || !covers_address(binding, to)) return 0;
  if (binding.peer) return *binding.peer == from ? 4 : 0;
  if (!binding.at.is_wildcard()) return 3;
  return binding.at.is_v4() ? 2 : 1;
}

}  // namespace

bool Ports::in_use(const Binding& wanted) const {
  const auto range = bound_.equal_range(wanted.at.port);
  return std::any_of(range.first, range.second,
                     [&](const auto& entry) { return entry.second != &wanted && !may_share_port(wanted, *entry.second); });
}

std::uint16_t Ports::ephemeral(HostId host) {
  std::uint64_t& given = ephemeral_given_[host];
  for (std::uint64_t tried = 0; tried < kEphemeralPorts; ++tried) {
    // A host that has used up its own range goes on into those of the others.
    const std::uint64_t offset = tried < kPortsOfHost ? given++ % kPortsOfHost : tried;
    const auto port = static_cast<std::uint16_t>(kFirstEphemeralPort + (host * kPortsOfHost + offset) % kEphemeralPorts);
    if (!bound_.contains(port) && !assigned_.contains(port)) return port;
  }
  return 0;
}

void Ports::add(const Binding& binding) {
  bound_.emplace(binding.at.port, &binding);
  last_bound_by_[binding.at.port] = binding.host;
}

void Ports::remove(const Binding& binding) {
  const auto range = bound_.equal_range(binding.at.port);
  const auto found = std::find_if(range.first, range.second, [&](const auto& entry) { return entry.second == &binding; });
  if (found != range.second) bound_.erase(found);
}

const Binding* Ports::receiver(const Endpoint& from, const Endpoint& to) const {
  std::vector<const Binding*> best;
  int best_match = 1;
  const auto range = bound_.equal_range(to.port);
  for (auto entry = range.first; entry != range.second; ++entry) {
    const int match = match_of_binding(*entry->second, from, to);
    if (match > best_match) best.clear();
    best_match = std::max(best_match, match);
    if (match == best_match) best.push_back(entry->second);
  }
  if (best.empty()) return nullptr;
  return best.back()->reuses_port ? best[from.port % best.size()] : best.back();
}

HostId Ports::host_of(const Endpoint& from, const Endpoint& to, HostId sender) const {
  if (const Binding* binding = receiver(from, to)) return binding->host;
  if (const auto found = assigned_.find(to.port); found != assigned_.end()) return found->second;
  const auto found = last_bound_by_.find(to.port);
  return found == last_bound_by_.end() ? sender : found->second;
}

bool Ports::listening(std::uint16_t port) const {
  const auto [begin, end] = bound_.equal_range(port);
  return std::any_of(begin, end, [](const auto& entry) { return entry.second->admit || entry.second->take; });
}

void Ports::add_listeners(HostId host, std::vector<Listener>& listeners) const {
  for (const auto& [port, binding] : bound_) {
    if (binding->host != host || !(binding->admit || binding->take)) continue;
    listeners.push_back({port, binding->admit != nullptr, binding->at.is_local() && !binding->at.is_wildcard()});
  }
}

}  // namespace clio::tracer
