#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "src/simulator/run/round_faults.hpp"

namespace clio::run {

/// What rounds do beside cutting the network: the user's commands, changes of members and versions, clean restarts and stalls. It has a
/// random stream of its own.
class RoundChanges {
 public:
  /// Who is the likeliest aim.
  struct Leaders {
    Node present = kNobody;
    NodeSet all = {};  ///< with those that may still believe that they lead
  };

  /// It borrows its arguments. `changes` is kept up to date by whoever carries the faults out.
  RoundChanges(const Scenario& scenario, const Changes& changes, RoundFaults& faults);

  /// While no node hears another. `progress` is the share of the rounds that have been played.
  void between_rounds(Time now, const Leaders& leaders, double progress);
  /// While `side` may talk.
  void in_round(Time now, const Leaders& leaders, NodeSet side);
  /// The node has just been crashed.
  void after_crash(Time now, Node node);

  /// Plans a few changes of members, each of another node, or mostly none. Returns whether there are any. If they `can_succeed`, the
  /// doubtful ones are usually repeated first.
  bool plan_members(bool can_succeed);
  /// Asks for the next one. Returns its node, or kNobody if none is left.
  Node change_members(Time now, Node leader);
  [[nodiscard]] bool has_changed_members() const { return !changed_.empty(); }
  [[nodiscard]] NodeSet doubtful() const { return changes_.members.doubtful(); }
  /// As Membership::missing_from_some_set().
  [[nodiscard]] NodeSet no_members() { return changes_.members.missing_from_some_set(random_); }
  [[nodiscard]] NodeSet leaving() const { return changes_.members.leaving(); }
  /// The nodes that can be removed and added.
  [[nodiscard]] NodeSet changing() const { return changes_.members.nodes(); }
  /// False if the members never change.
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
  bool lingers_ = true;          ///< as in Versions::some_move()
  NodeSet to_repeat_, changed_;  ///< by the present plan
  std::size_t changes_left_ = 0;
  std::map<std::string, Time> undone_at_;  ///< by the name of a command
};

}  // namespace clio::run
