#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "src/simulator/scenario/random.hpp"

namespace clio::run {

/// The parameters of one run's rounds (rounds.hpp). round_odds.cpp generates the values and explains them. Each probability is that of the
/// event in its comment, and applies once per round unless the comment names another unit, such as "per link".
struct RoundOdds {
  /// The number of rounds. Ignored if the clients follow a fixed plan; the rounds then continue until that plan ends.
  std::size_t rounds = 1;
  Time time_scale = kSecond;  ///< about as long as a failover takes
  Time round_trip = 0;        ///< the round-trip time between two nodes
  Time release_gap = 0;       ///< the time between the deliveries of two queued packets, once their link has opened
  /// Limits the length of a normal round, which is measured in packets and disk syncs. For example, 2 allows twice as many of them as a
  /// commit needs when there are no faults.
  double commits_per_round = 1;

  // The choice of the side, which is the set of nodes that can communicate. By default, each round connects a new set of nodes that is just
  // large enough to be a majority.
  double same_side_probability = 0;
  double all_nodes_probability = 0;
  double minority_probability = 0;  ///< the side is one node short of a majority
  double exclude_leader_probability = 0;
  double recovery_probability = 0;  ///< instead of a round, all nodes talk for the time `recovery`, without requests
  Time recovery = 0;
  /// Per election: the round ends immediately, and the next round connects the new leader to different followers.
  double new_followers_probability = 0;
  /// Per such round: it lasts until an update succeeds, and the next round connects the nodes that have missed the update.
  double missed_update_probability = 0;
  double lone_node_probability = 0;  ///< per role, if there are several roles: the side contains only one of the role's nodes

  // Nodes.
  double crash_probability = 0;      ///< the round ends in a crash, usually at the end of a disk sync
  double crash_all_probability = 0;  ///< per crash: as many nodes crash as are allowed to be down at once
  bool can_pause = false;
  double pause_probability = 0;       ///< per node that is not in the side: the node is paused
  double head_start_probability = 0;  ///< one node runs before the others, so that it becomes the first candidate

  // Links.
  double reset_probability = 0;      ///< per pair of nodes: their connections are reset, and queued packets are lost
  double late_link_probability = 0;  ///< per link: the link stays blocked for the first few packets or disk syncs of the round
  double overtake_probability = 0;   ///< per link that opens late: newer connections and datagrams overtake the delayed packets
  bool handshakes_pass = false;      ///< if true, connections can be opened even between disconnected nodes

  // Clients.
  double burst_probability = 0;               ///< some clients send requests between rounds, while all nodes are disconnected
  double read_former_leader_probability = 0;  ///< per client of a former leader: the client reads from that node once it is reconnected
  double load_probability = 0;                ///< some clients send requests continuously once there is a leader
  double end_at_update_probability = 0;       ///< the round ends when an update is acknowledged
  double long_round_probability = 0;

  // Commands and changes (round_changes.hpp).
  double command_probability = 0;  ///< per user-defined fault: the fault is injected
  double restart_probability = 0;
  double stall_probability = 0;
  double member_change_probability = 0;
  double version_move_probability = 0;
  /// The fraction of the rounds during which the nodes stay on different versions; if it exceeds 1, the upgrade never completes.
  double mixed_versions_share = 0;

  // Runs in which each round has one operation (round_operations.cpp).
  bool has_single_operations = false;
  double interrupt_probability = 0;  ///< per update: the round ends after some of the update's steps
  double bypass_probability = 0;     ///< the side has as few nodes as possible from the side of the last interrupted update

  bool has_tour = false;  ///< if true, the run ends with a tour: each node in turn is made the leader, and its state is read

  friend bool operator==(const RoundOdds&, const RoundOdds&) = default;
};

/// The inputs from which draw_round_odds() generates a RoundOdds.
struct RoundBounds {
  Time time_scale = kSecond;
  Time round_trip_min = 0;                       ///< the round-trip time of the undisturbed network
  Time sync_max = 0;                             ///< the longest sync duration at which the store still serves requests
  std::function<bool(std::string_view)> allows;  ///< returns whether a kind of fault is enabled
  bool changes_members = false, changes_versions = false;
};

[[nodiscard]] RoundOdds draw_round_odds(const RoundBounds& bounds, Random& random);
/// Changes the odds so that each round has one operation.
void draw_odds_of_operations(RoundOdds& odds, const RoundBounds& bounds, Random random);
/// Generates the fields that RoundOdds lists under the heading "Commands and changes". These fields use a separate random stream, so that
/// adding a command to a server file does not change the other fields.
void draw_odds_of_changes(RoundOdds& odds, const RoundBounds& bounds, Random random);
/// Adapts the odds to the included store and to scripts.
void draw_odds_of_store(RoundOdds& odds, Random random);

}  // namespace clio::run
