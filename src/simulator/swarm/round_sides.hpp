#pragma once

#include <optional>

#include "src/simulator/swarm/round_changes.hpp"

namespace clio::run {

/// Chooses a round's side, which is the set of nodes that can communicate.
class RoundSides {
 public:
  /// The constraints on the set that bare_majority() returns.
  struct Wish {
    bool too_few = false;      ///< if true, choose one node fewer than a majority, unless that leaves fewer than two nodes
    Node with = kNobody;       ///< include this node, even if it is not a member
    Node without = kNobody;    ///< exclude this node, if enough others remain
    NodeSet no_members = {};   ///< treat these nodes as non-members, and choose a majority of the others
    NodeSet avoided = {};      ///< include as few of these nodes as possible
    bool may_be_lone = false;  ///< if there are several roles, allow a role to contribute only one node instead of a majority
  };

  /// Borrows its arguments, and shares `random` with Rounds.
  RoundSides(const Scenario& scenario, RoundChanges& changes, Random& random);

  /// Chooses the side of a normal round.
  [[nodiscard]] NodeSet draw(NodeSet previous, Node leader);
  /// Returns a random, smallest possible majority of each role, such as 3 of 5 nodes. If a role has only one or two nodes, one is sometimes
  /// omitted, so that these nodes also get disconnected. The result is never empty.
  [[nodiscard]] NodeSet bare_majority(const Wish& wish);

  // The next two functions look for a split brain after a membership change, using two rounds. The first round connects a majority of the
  // new members. The second connects a "rival": a majority of an earlier or unconfirmed member set, with no node from the first round. If
  // the nodes serve requests in both rounds, the cluster has a split brain.

  /// Chooses the side of the first round: a majority of the newest member set, including the leader. Returns `nullopt` if the members have
  /// not changed, and sometimes at random.
  [[nodiscard]] std::optional<NodeSet> after_change(Node leader);
  /// Chooses the side of the second round: a rival of the side that last served a request. Returns `nullopt` if no rival is found, and
  /// sometimes at random.
  [[nodiscard]] std::optional<NodeSet> rival();
  void note_change() { have_members_changed_ = true; }
  void note_served(NodeSet side) { last_served_ = side; }

 private:
  const RoundOdds odds_;
  const Cluster cluster_;
  RoundChanges& changes_;
  Random& random_;
  bool have_members_changed_ = false;
  NodeSet last_served_;  ///< the side that last served a request; cleared once its rivals have been tried
};

}  // namespace clio::run
