#pragma once

#include <optional>

#include "src/simulator/run/round_changes.hpp"

namespace clio::run {

/// Chooses a round's side, which is the set of nodes that may talk.
class RoundSides {
 public:
  /// What a majority should be like.
  struct Wish {
    bool too_few = false;      ///< one node is missing, if that leaves at least two
    Node with = kNobody;       ///< it belongs to the side, even if it is no member
    Node without = kNobody;    ///< it is left out, if the others are enough
    NodeSet no_members = {};   ///< the majority is one of the other nodes
    NodeSet avoided = {};      ///< as few of these as possible
    bool may_be_lone = false;  ///< beside other roles, one node may stand for its role
  };

  /// It borrows its arguments, and shares `random` with the rounds.
  RoundSides(const Scenario& scenario, RoundChanges& changes, Random& random);

  /// The side of a usual round.
  [[nodiscard]] NodeSet draw(NodeSet previous, Node leader);
  /// A bare majority of each role. In a role of one or two nodes that would be all, so there one is sometimes missing. Never empty.
  [[nodiscard]] NodeSet bare_majority(const Wish& wish);

  // A change of members must never let two sides without a common node serve. So the leader's newest majority serves first, and then
  // a rival: a majority of another recent set of members that shares no node with it.

  /// Usually that newest majority, if members have changed since the last side was chosen.
  [[nodiscard]] std::optional<NodeSet> after_change(Node leader);
  /// Usually a rival of the side that served last, if there is one.
  [[nodiscard]] std::optional<NodeSet> rival();
  void note_change() { have_members_changed_ = true; }
  void note_served(NodeSet side) { last_served_ = side; }

 private:
  const RoundOdds odds_;
  const Cluster cluster_;
  RoundChanges& changes_;
  Random& random_;
  bool have_members_changed_ = false;
  NodeSet last_served_;  ///< empty once its rivals have had their turn
};

}  // namespace clio::run
