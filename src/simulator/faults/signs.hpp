#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "src/simulator/faults/network.hpp"

// Heuristics that infer the state of unmodified servers from their logs and traffic.
namespace clio::run {

/// True if the log line contains a common phrase by which a node announces that it has become the leader.
[[nodiscard]] bool claims_lead(std::string_view line);
/// True if the log line says that the node that logged it is no longer the leader. A line about another node does not count, as when n1
/// logs "n2 stepped down". The node's own name is taken from `claim`, its earlier line such as "n1 became leader".
[[nodiscard]] bool gives_up_lead(std::string_view line, std::string_view claim);

/// Infers the leader from the traffic. A leader sends requests, receives responses from a majority, and immediately sends more. A candidate
/// that lost an election waits for its timeout instead.
class FollowedNode {
 public:
  /// `quorum` is the number of nodes that must respond, including the leader.
  explicit FollowedNode(std::size_t quorum) : quorum_(quorum) {}

  /// Call this for each packet. Returns true if the packet reveals that `from` is the leader. Returns true at most once, because a busy
  /// follower could later be mistaken for a leader. Set `is_late` if the packet was sent before the current round (rounds.hpp) began. Such
  /// a packet is not used as evidence.
  [[nodiscard]] bool shows_leader(Node from, Node to, Time now, bool is_late);

 private:
  struct Asker {
    NodeSet answered = {};
    Time goes_on_until = 0;
  };

  std::size_t quorum_;
  /// The time of the last request on each link, or `nullopt` if that request was sent before the current round.
  std::map<std::pair<Node, Node>, std::optional<Time>> unanswered_;
  std::map<Node, Asker> askers_;
  bool is_found_ = false;
};

/// Detects heartbeats: is_news() returns false for a heartbeat, and true for any other packet. A packet counts as a heartbeat if it has the
/// same size as the previous packet on its connection, unless it is the response to a packet that was not a heartbeat.
class IdleTraffic {
 public:
  [[nodiscard]] bool is_news(const Arrival& arrival);

 private:
  using Link = std::pair<Node, Node>;

  std::map<std::pair<Link, std::uint32_t>, std::size_t> sizes_;  ///< the size of the last packet on each connection
  std::set<Link> replies_due_;
};

}  // namespace clio::run
