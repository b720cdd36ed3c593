#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>

#include "src/simulator/run/fault_runner.hpp"
#include "src/simulator/run/scenario.hpp"

namespace clio::run {

/// The faults that rounds add to a running schedule. Each begins and ends a microsecond after it is asked for, so that a scenario which
/// lists them makes the same run.
class RoundFaults {
 public:
  /// Call FaultRunner::begin() or end() for this fault at that time, which is in the future.
  using Due = std::function<void(Time at, std::size_t number, bool begins)>;

  /// It borrows the first three. let_talk() needs a scenario whose faults have rounds.
  RoundFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, Due due);

  /// Whether the run has ended all faults.
  [[nodiscard]] bool healed() const { return runner_.healed(); }

  /// From now on only these nodes hear each other, and those that take no faults. Packets that have waited come `gap` apart.
  void let_talk(Time now, NodeSet side, Time gap = 0);
  /// Keeps the link closed although its nodes may talk, until it is released or others may.
  void hold(Time now, Node from, Node to, bool overtaken);
  /// Opens the link that was held last. False if none is held.
  bool release_one(Time now);
  [[nodiscard]] bool holds_any() const { return !holds_.empty(); }
  void reset(Time now, Node one, Node other);
  /// Nothing happens if the node is down, or if too many others have not recovered. Then it returns false.
  bool crash(Time now, Node node, Random& random);
  /// The same for another fault that takes its node down.
  bool stop(Time now, Fault fault);
  /// A fault that ends by itself, whatever the rounds do.
  void run_for(Time now, Time length, Fault fault);
  void restart(Time now, Node node) { end(now, crashes_, node); }
  /// An update has succeeded while these nodes could talk. Only now do they count as recovered from their crashes.
  void served(NodeSet side) { recovering_ = recovering_.without(side); }
  [[nodiscard]] bool is_down(Node node) const { return crashes_.contains(node); }
  void set_paused(Time now, Node node, bool paused);
  /// Returns when the last one ends.
  Time end_all(Time now);

 private:
  using ByNode = std::map<Node, std::size_t>;  ///< places in the schedule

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
  NodeSet recovering_;  ///< also those that are still down
  Time last_end_ = 0;
};

}  // namespace clio::run
