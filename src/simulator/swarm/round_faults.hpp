#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>

#include "src/simulator/faults/fault_runner.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio::run {

/// Adds the faults that make up rounds (rounds.hpp) to a fault schedule that is already running. Each change is scheduled for one
/// microsecond after the call, so that it runs as a separate event, just as it will when the run is replayed from its list of faults.
class RoundFaults {
 public:
  /// Must arrange for FaultRunner::begin() or end() to be called for fault `number` at the future time `at`.
  using Due = std::function<void(Time at, std::size_t number, bool begins)>;

  /// Borrows the first three arguments. let_talk() may be called only if `scenario.faults.rounds` is set.
  RoundFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, Due due);

  [[nodiscard]] bool healed() const { return runner_.healed(); }

  /// Begins a round in which only the nodes in `side` can communicate. Nodes that are exempt from faults are always added to `side`.
  /// Packets that were queued between the connected nodes are delivered at intervals of `gap`.
  void let_talk(Time now, NodeSet side, Time gap = 0);
  /// Delays the packets from node `from` to node `to`, until release_one() or let_talk() is called. Both nodes must be connected in the
  /// current round. For `overtaken`, see Fault::overtaken.
  void hold(Time now, Node from, Node to, bool overtaken);
  /// Ends the most recent hold() that is still in effect. Returns false if there is none.
  bool release_one(Time now);
  [[nodiscard]] bool holds_any() const { return !holds_.empty(); }
  void reset(Time now, Node one, Node other);
  /// Crashes the node and returns true. Returns false without a crash if the node is already down, or if too many other nodes are still
  /// down or recovering.
  bool crash(Time now, Node node, Random& random);
  /// Injects a fault that takes its node down, such as a graceful restart. Returns false in the same cases as crash().
  bool stop(Time now, Fault fault);
  /// Injects a fault that ends after `length`, independently of the rounds.
  void run_for(Time now, Time length, Fault fault);
  void restart(Time now, Node node) { end(now, crashes_, node); }
  /// Reports that an update succeeded while `side` was connected. A node that crashed counts as recovered only after such an update.
  void served(NodeSet side) { recovering_ = recovering_.without(side); }
  [[nodiscard]] bool is_down(Node node) const { return crashes_.contains(node); }
  void set_paused(Time now, Node node, bool paused);
  /// Ends all faults, and returns the time at which the last one ends.
  Time end_all(Time now);

 private:
  using ByNode = std::map<Node, std::size_t>;  ///< maps a node to the index of its fault in the schedule

  [[nodiscard]] bool may_go_down(Node node) const;
  std::size_t begin(Time now, Fault fault);
  void end(Time now, std::size_t number);
  void end(Time now, ByNode& faults, Node node);

  const Scenario& scenario_;
  const Cluster cluster_;
  const Membership& members_;
  FaultRunner& runner_;
  Due due_;
  std::optional<std::size_t> round_;
  std::vector<std::size_t> holds_, timed_;
  ByNode crashes_, pauses_;
  NodeSet recovering_;  ///< the nodes that went down and do not count as recovered yet; they may still be down
  Time last_end_ = 0;
};

}  // namespace clio::run
