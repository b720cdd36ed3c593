#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "src/run/fault_runner.hpp"
#include "src/run/followed_node.hpp"
#include "src/run/scenario.hpp"

namespace clio::run {

/// Watches a run, and adds faults to its schedule at the moments that the scenario's aims name. They are ordinary faults at fixed times,
/// so a scenario that lists them needs no aimer. All times are those of the schedule.
class Aimer {
 public:
  /// Call FaultRunner::begin() or end() for this fault at that time, which is in the future.
  using Due = std::function<void(Time at, std::size_t number, bool begins)>;

  /// It borrows the scenario and the runner. `reachable` is as for draw_schedule(). `fit` may put each fault into the subject's own form.
  Aimer(const Scenario& scenario, std::size_t reachable, FaultRunner& runner, Due due, std::function<void(Fault&)> fit = {});

  /// Whether it wants to be told anything.
  [[nodiscard]] bool watches() const { return !aims_.kinds.empty() && !scenario_.schedule && !runner_.healed(); }
  /// Data is on its way from one node to another.
  void sent(Time now, Node from, std::size_t bytes);
  /// Data is on its way from a node to a client.
  void replied(Time now, Node node);
  /// An operation has succeeded.
  void served(Time now);
  /// `what` is the file or the line, and its numbers do not count. A sync `takes` some time.
  void see(Time now, Moment moment, Node node, std::string_view what = {}, Time takes = 0);

 private:
  [[nodiscard]] bool is_due(Time now, Moment moment, std::string_view what);
  [[nodiscard]] Node victim(Node node);
  [[nodiscard]] Node other_than(Node node, NodeSet among);
  [[nodiscard]] std::vector<Fault> blow(Node node, Time at);
  [[nodiscard]] std::vector<Fault> crashes(Fault first);
  [[nodiscard]] Fault partition(Fault fault);
  [[nodiscard]] bool may_come(const Fault& fault) const;
  void end_at(const std::vector<std::size_t>& numbers, Time at);

  const Scenario& scenario_;
  const Aims& aims_;
  const std::size_t reachable_;
  FaultRunner& runner_;
  Due due_;
  std::function<void(Fault&)> fit_;
  Random random_;
  const Cluster cluster_;
  std::vector<FollowedNode> followed_;                 ///< by group, with the numbers of nodes within it
  std::unordered_map<std::uint64_t, Time> last_seen_;  ///< by the hash of a moment and its words
  std::deque<std::vector<std::size_t>> blows_;         ///< those that are under way, as places in the schedule; the oldest first
  bool nodes_have_talked_ = false;
  std::size_t in_storm_ = 0;
  Time quiet_until_ = 0;
  std::size_t awaited_ = aims_.rest;  ///< operations, before the rest is over
};

}  // namespace clio::run
