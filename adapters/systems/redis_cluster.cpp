// Finds a key's servers in Redis Cluster (https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/).
//
// CLUSTER SLOTS tells the servers of all slots. It is asked first, and again after a server has failed or a slot has moved. Where the user
// may not run it, any node is asked for the key, and its MOVED tells the slot's primary.
//
// Tested by tests/adapters/systems/running_redis_test.cpp.
#include <algorithm>
#include <charconv>
#include <chrono>

#include "adapters/systems/redis_topology.hpp"
#include "checker/support/number_text.hpp"

namespace clio::systems::redis {
namespace {

constexpr int kSlots = 16384;
constexpr auto kReplicasKeptFor = std::chrono::seconds(1);  // no redirection tells of a replica that has joined or come back

/// CRC-16/XMODEM of the key, or of what stands between its first "{" and the next "}" unless that is nothing.
int slot_of(std::string_view key) {
  const std::size_t open = key.find('{'), close = key.find('}', open);
  if (close != std::string_view::npos && close > open + 1) key = key.substr(open + 1, close - open - 1);
  unsigned crc = 0;
  for (const char byte : key) {
    crc ^= static_cast<unsigned>(static_cast<unsigned char>(byte)) << 8U;
    for (int bit = 0; bit < 8; ++bit) crc = ((crc << 1U) ^ ((crc & 0x8000U) != 0 ? 0x1021U : 0U)) & 0xffffU;
  }
  return static_cast<int>(crc % kSlots);
}

class Cluster final : public Topology {
 public:
  Cluster(const std::string& seed, const Settings& settings, Connections& connections) : connections_(connections), nodes_{seed} {
    for (const std::string& address : settings.at) note(address);
  }

  std::string primary(const std::string& key) override {
    if (stale_) refresh();
    const int slot = slot_of(key);
    if (const auto moved = moved_.find(slot); moved != moved_.end()) return moved->second;
    const Range* const range = range_of(slot);
    return range == nullptr ? nodes_.front() : range->servers.front();
  }

  std::vector<std::string> copies(const std::string& key) override {
    if (stale_ || std::chrono::steady_clock::now() - refreshed_ > kReplicasKeptFor) refresh();
    if (!forbidden_.empty())
      throw Denied{forbidden_ + "; reads at a cluster's replicas need CLUSTER SLOTS. Permit it, or use --reads primary."};
    const Range* const range = range_of(slot_of(key));
    std::vector<std::string> servers = range == nullptr ? std::vector{primary(key)} : range->servers;
    std::ranges::sort(servers);
    return servers;
  }

  void forget(const std::string& address) override {
    stale_ = true;
    std::erase_if(moved_, [&](const auto& moved) { return moved.second == address; });
    std::ranges::stable_partition(nodes_, [&](const std::string& node) { return node != address; });
  }

  /// "MOVED 3999 10.0.0.2:6381", "ASK 3999 ::1:6381", "MOVED 3999 :6381".
  std::optional<Redirection> redirection(const Reply& error, const std::string& from) override {
    const bool once = error.failed_with("ASK ");
    if (!once && !error.failed_with("MOVED ")) return std::nullopt;
    const std::string& text = error.text;
    const std::size_t host = text.rfind(' ') + 1, colon = text.rfind(':');
    int slot = 0;
    std::from_chars(text.data() + text.find(' ') + 1, text.data() + text.size(), slot);
    const std::optional<std::string> address =
        colon == std::string::npos || colon < host ? std::nullopt : endpoint(text.substr(host, colon - host), text.substr(colon + 1), from);
    if (!address)
      throw Lost{from + ": " + text + "; this redirection has no server address. Do all nodes have a cluster-announce-hostname?", false};
    if (!once) {
      moved_[slot] = *address;
      stale_ = true;
      note(*address);
    }
    return Redirection{*address, once};
  }

 private:
  struct Range {
    std::int64_t first = 0, last = 0;
    std::vector<std::string> servers;  ///< the primary comes first
  };

  [[nodiscard]] const Range* range_of(int slot) const {
    const auto found = std::ranges::find_if(ranges_, [&](const Range& range) { return range.first <= slot && slot <= range.last; });
    return found == ranges_.end() ? nullptr : &*found;
  }

  void note(const std::string& address) {
    if (!std::ranges::contains(nodes_, address)) nodes_.push_back(address);
  }

  /// An empty host means the host of the node that answered. "?" means a node whose name that node does not know.
  std::optional<std::string> endpoint(const std::string& host, const std::string& port, const std::string& from) {
    std::uint16_t number = 0;
    if (host == "?" || !read_number_text(port, number) || number == 0) return std::nullopt;
    return connections_.known_as(address_of(host.empty() ? host_and_port(from).first : host, port));
  }

  void refresh() {
    try_each(nodes_, [&](const std::string& address) {
      try {
        read_slots(connections_.to(address));
      } catch (const Lost&) {
        connections_.close(address);
        throw;
      }
    });
    for (const Range& range : ranges_) {
      for (const std::string& server : range.servers) note(server);
    }
    stale_ = false;
    refreshed_ = std::chrono::steady_clock::now();
  }

  void read_slots(Connection& node) {
    const Reply reply = node.ask({"CLUSTER", "SLOTS"});
    if (reply.failed() && !reply.forbidden()) throw Lost{node.address() + ": " + reply.text, false};
    forbidden_ = reply.failed() ? node.address() + ": " + reply.text : "";
    ranges_.clear();
    for (const Reply& entry : reply.elements) {  // first slot, last slot, primary, replicas
      const std::vector<Reply>& parts = entry.elements;
      std::vector<std::string> servers;
      for (std::size_t i = 2; i < parts.size() && parts[i].elements.size() >= 2; ++i) {
        const std::optional<std::string> address = endpoint(parts[i].elements[0].text, parts[i].elements[1].text, node.address());
        if (address) servers.push_back(*address);
        if (servers.empty()) break;
      }
      if (!servers.empty()) ranges_.push_back({parts[0].integer, parts[1].integer, std::move(servers)});
    }
  }

  Connections& connections_;
  std::vector<std::string> nodes_;  ///< all that are known; those that have failed come last
  std::vector<Range> ranges_;
  std::map<int, std::string> moved_;  ///< primaries by slot, as redirections named them
  std::string forbidden_;             ///< why CLUSTER SLOTS cannot be used, or empty
  bool stale_ = true;
  std::chrono::steady_clock::time_point refreshed_;
};

}  // namespace

std::unique_ptr<Topology> cluster_at(const std::string& seed, const Settings& settings, Connections& connections) {
  return std::make_unique<Cluster>(seed, settings, connections);
}

}  // namespace clio::systems::redis
