#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "src/simulator/run/random.hpp"

namespace clio::run {

/// How one run plays its rounds (rounds.hpp). A probability applies to each round, unless its comment says otherwise.
/// round_odds.cpp draws the values, and gives the reason for each range.
struct RoundOdds {
  std::size_t rounds = 1;        ///< if the calls come on demand; else the rounds last as long as the calls
  Time time_scale = kSecond;     ///< about as long as a failover takes
  Time round_trip = 0;           ///< of a packet between two nodes
  Time release_gap = 0;          ///< between two packets that have waited
  double commits_per_round = 1;  ///< a usual round has at most the steps of so many undisturbed commits

  // The side, which is the set of nodes that may talk. Usually it is a new bare majority.
  double same_side_probability = 0;
  double all_nodes_probability = 0;
  double minority_probability = 0;  ///< the side has one node too few
  double exclude_leader_probability = 0;
  double new_followers_probability = 0;  ///< for each election: the round ends at once, and the leader gets another majority
  double lone_node_probability = 0;      ///< for each role beside others: only one of its nodes talks

  // Nodes.
  double crash_probability = 0;      ///< the round ends in a crash, mostly at the end of a sync
  double crash_all_probability = 0;  ///< for each crash: it hits as many nodes as may be down
  bool can_pause = false;
  double pause_probability = 0;       ///< for each node outside the side
  double head_start_probability = 0;  ///< one node runs alone at first, so that it is the first candidate

  // Links.
  double reset_probability = 0;      ///< for each pair of nodes: what has waited between them is lost
  double late_link_probability = 0;  ///< for each link: it opens only after some steps
  double overtake_probability = 0;   ///< for each late link: newer connections and datagrams pass meanwhile
  bool handshakes_pass = false;      ///< a connection can be opened although its nodes may not talk

  // Clients.
  double burst_probability = 0;               ///< some ask while no node hears another
  double read_former_leader_probability = 0;  ///< for each client that knew it: it reads from a former leader that comes back
  double load_probability = 0;                ///< some keep asking once there is a leader
  double end_at_update_probability = 0;       ///< the round ends when an update is acknowledged
  double long_round_probability = 0;

  // Commands and changes (round_changes.hpp).
  double command_probability = 0;  ///< for each of the user's own faults
  double restart_probability = 0;
  double stall_probability = 0;
  double member_change_probability = 0;
  double version_move_probability = 0;
  double mixed_versions_share = 0;  ///< of the rounds: for so long no upgrade is completed. Above 1, none ever is

  bool has_tour = false;  ///< at the end each node is made to lead, and is read

  friend bool operator==(const RoundOdds&, const RoundOdds&) = default;
};

/// What the draw of a run's odds must respect.
struct RoundBounds {
  Time time_scale = kSecond;
  Time round_trip_min = 0;                       ///< that of the undisturbed network
  Time sync_max = 0;                             ///< the slowest sync with which the store still serves
  std::function<bool(std::string_view)> allows;  ///< whether a kind of fault may come
  bool changes_members = false, changes_versions = false;
};

[[nodiscard]] RoundOdds draw_round_odds(const RoundBounds& bounds, Random& random);
/// Draws the part "Commands and changes". It has a stream of its own, so adding a command to a gate leaves the other odds as they were.
void draw_odds_of_changes(RoundOdds& odds, const RoundBounds& bounds, Random random);

}  // namespace clio::run
