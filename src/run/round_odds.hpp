#pragma once

#include <cstddef>

#include "src/run/ids.hpp"

namespace clio::run {

/// How one world plays its rounds (rounds.hpp). Each ratio is a chance in each round. Only a swarm draws this.
struct RoundOdds {
  std::size_t rounds = 1;  ///< if the calls come on demand; else the rounds last as long as the calls
  Time scale = kSecond;    ///< the swarm's
  Time hop = 0;            ///< about twice as long as a packet takes
  Time gap = 0;            ///< between packets that have waited
  double commits = 1;      ///< a usual round has at most the steps of so many calm commits

  // Who may talk. In all other rounds it is a bare majority.
  double stays = 0;      ///< the same nodes as before
  double everybody = 0;  ///< all nodes
  double minority = 0;   ///< one node too few
  double deposes = 0;    ///< the leader is left out

  // Nodes.
  double crashes = 0;   ///< the round ends in a crash, mostly at the end of a sync
  double together = 0;  ///< of crashes, those that hit as many nodes as they may
  bool can_pause = false;
  double freezes = 0;  ///< a node that is left out stands still
  double solos = 0;    ///< one node runs alone at first, so that it stands for election

  // Links.
  double drops = 0;       ///< what has waited between two nodes is lost
  double late = 0;        ///< a link opens only after some steps
  double overtakes = 0;   ///< of those, the links on which newer connections and datagrams pass meanwhile
  bool connects = false;  ///< handshakes never wait

  // Clients.
  double bursts = 0;        ///< some ask while no node hears another
  double greets = 0;        ///< one reads from a former leader that comes back
  double busy = 0;          ///< some go on asking once there is a leader
  double until_update = 0;  ///< the round ends when an update is acknowledged
  double long_rounds = 0;

  // Commands and changes (round_changes.hpp).
  double commands = 0;  ///< for each of the user's own faults
  double restarts = 0, stalls = 0;
  double member_changes = 0;
  double version_moves = 0;
  double mixed_until = 0;  ///< the share of the rounds in which an upgrade lingers

  bool tours = false;  ///< at the end each node is made to lead, and is read

  friend bool operator==(const RoundOdds&, const RoundOdds&) = default;
};

}  // namespace clio::run
