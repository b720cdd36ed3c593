#pragma once

#include <optional>

#include "src/simulator/run/round_changes.hpp"

namespace clio::run {

/// Chooses a round's side, which is the set of nodes that can communicate.
class RoundSides {
 public:
  /// The constraints on the set that bare_majority() returns.
  struct Wish {
    bool too_few = false;      ///< omit one node, so that the side is not a majority, provided that at least two nodes remain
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
  /// Returns a set that contains just enough nodes of each role to be a majority of that role. For a role with one or two nodes, a majority
  /// would be the whole role, so one of its nodes is sometimes omitted. The result is never empty.
  [[nodiscard]] NodeSet bare_majority(const Wish& wish);

  // After a membership change, two disjoint sets of nodes must never both be able to serve requests. To test this, one round connects a
  // majority of the newest member set, including the leader. A later round connects a "rival": a majority of another recent member set,
  // disjoint from the first.

  /// Chooses the side of the first of these rounds: a majority of the newest member set, including the leader. Returns `nullopt` if the
  /// members have not changed, and occasionally at random.
  [[nodiscard]] std::optional<NodeSet> after_change(Node leader);
  /// Chooses the side of the later round: a rival of the side that last served a request. Returns `nullopt` if no rival is found, and
  /// occasionally at random.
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
