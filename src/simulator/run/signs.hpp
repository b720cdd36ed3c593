#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "src/simulator/run/network.hpp"

// What logs and traffic tell about servers that know nothing of Clio.
namespace clio::run {

/// Whether a line of a log has the usual words by which a node says that it has become the leader.
[[nodiscard]] bool claims_lead(std::string_view line);
/// The same for saying that it no longer leads. A line that names a node counts only if `claim`, by which it took the lead, names that too.
[[nodiscard]] bool gives_up_lead(std::string_view line, std::string_view claim);

/// Tells from the traffic which node the others follow. A leader asks, hears from a majority, and at once goes on. A candidate that has
/// lost waits for its timeout instead.
class FollowedNode {
 public:
  /// `quorum` is how many nodes must answer, the leader included.
  explicit FollowedNode(std::size_t quorum) : quorum_(quorum) {}

  /// Says whether the packet shows that its sender leads, if none has before. Later, followers that answer several
  /// requests at once would look alike. A packet that `is_late` shows nothing.
  [[nodiscard]] bool shows_leader(Node from, Node to, Time now, bool is_late);

 private:
  struct Asker {
    NodeSet answered = {};
    Time goes_on_until = 0;
  };

  std::size_t quorum_;
  std::map<std::pair<Node, Node>, std::optional<Time>> unanswered_;  ///< when the last request of a link came; nothing if it was late
  std::map<Node, Asker> askers_;
  bool is_found_ = false;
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
