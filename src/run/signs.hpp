#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "src/run/network.hpp"

// What logs and traffic tell about servers that know nothing of Clio.
namespace clio::run {

/// Whether a line of a log has the usual words by which a node says that it has become the leader.
[[nodiscard]] bool claims_lead(std::string_view line);

/// Tells from the traffic which node the others follow. A leader sends to everybody, and sends the data. The others only answer it.
class FollowedNode {
 public:
  explicit FollowedNode(std::size_t nodes) : sent_(nodes) {}

  /// Counts a packet, and says whether its sender now stands out for the first time since another did.
  [[nodiscard]] bool changes_with(const Arrival& arrival);

 private:
  std::vector<double> sent_;  ///< by node
  std::size_t packets_ = 0;
  Node node_ = kNobody;
};

/// Tells the packets that do something from heartbeats. Those repeat the size of the packet before them on their connection. So do most
/// replies, which count if their request did.
class IdleTraffic {
 public:
  [[nodiscard]] bool is_news(const Arrival& arrival);

 private:
  using Link = std::pair<Node, Node>;

  std::map<std::pair<Link, std::uint32_t>, std::size_t> sizes_;  ///< the last on each connection
  std::set<Link> replies_due_;
};

}  // namespace clio::run
