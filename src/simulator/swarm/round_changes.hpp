#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "src/simulator/swarm/round_faults.hpp"

namespace clio::run {

/// Injects the non-network faults of a run with rounds: user-defined faults, membership and version changes, graceful restarts and stalled
/// syncs. This class has its own random stream.
class RoundChanges {
 public:
  /// The current and former leaders, which are the preferred targets.
  struct Leaders {
    Node present = kNobody;
    NodeSet all = {};  ///< the current leader, and the former leaders that may not know that they were replaced
  };

  /// Borrows its arguments. The code that executes the faults must keep `changes` up to date.
  RoundChanges(const Scenario& scenario, const Changes& changes, RoundFaults& faults);

  /// May inject a user-defined fault, a version change or a restart. Call this while all nodes are disconnected. `progress` is the fraction
  /// of the run's rounds that are over.
  void between_rounds(Time now, const Leaders& leaders, double progress);
  /// May inject a user-defined fault or a stalled sync, or finalize an upgrade. Call this while the nodes of `side` can communicate.
  void in_round(Time now, const Leaders& leaders, NodeSet side);
  /// May change the version that the node runs when it restarts. Call this right after crashing the node.
  void after_crash(Time now, Node node);

  /// Occasionally plans a few membership changes, each for a different node, and returns true if it did. Pass true for `can_succeed` if the
  /// connected nodes can commit a change. In that case, the plan usually begins by retrying earlier changes whose outcome is unknown.
  bool plan_members(bool can_succeed);
  /// Starts the next planned membership change. Returns its node, or kNobody if no change is left.
  Node change_members(Time now, Node leader);
  [[nodiscard]] bool has_changed_members() const { return !changed_.empty(); }
  [[nodiscard]] NodeSet doubtful() const { return changes_.members.doubtful(); }
  /// Returns the non-members according to a randomly chosen view of the membership; see Membership::missing_from_some_set().
  [[nodiscard]] NodeSet no_members() { return changes_.members.missing_from_some_set(random_); }
  [[nodiscard]] NodeSet leaving() const { return changes_.members.leaving(); }
  /// The nodes that can be removed and added.
  [[nodiscard]] NodeSet changing() const { return changes_.members.nodes(); }
  /// Returns true with probability `ratio`, but always false if the run has no membership changes.
  [[nodiscard]] bool chance(double ratio) { return odds_.member_change_probability > 0 && !changing().empty() && random_.chance(ratio); }

 private:
  void run_commands(Time now, const Leaders& leaders);
  void move_version(Time now, const Leaders& leaders);
  [[nodiscard]] Node aim(NodeSet among, const Leaders& leaders);

  const Scenario& scenario_;
  const RoundOdds odds_;
  const Changes& changes_;
  RoundFaults& faults_;
  Random random_;
  bool lingers_ = true;          ///< true while the cluster should stay on mixed versions; see Versions::some_move()
  NodeSet to_repeat_, changed_;  ///< the nodes whose unconfirmed change will be retried; the nodes changed since plan_members()
  std::size_t changes_left_ = 0;
  std::map<std::string, Time> undone_at_;  ///< for each user-defined fault, the time at which it is undone
};

}  // namespace clio::run
