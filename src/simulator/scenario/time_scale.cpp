// A node that returns may take the lead, so a run that stops one node after the other can miss the leader each time. Runs in a simulator
// are alike until their first fault. So there each run stops one node at the same moment, and one of them must hit the leader.
//
// Tested by tests/testing/search/swarm_test.cpp.
#include "src/simulator/scenario/time_scale.hpp"

#include <algorithm>
#include <optional>

namespace clio::run {
namespace {

constexpr Time kShortOutage = 2 * kSecond, kLongOutage = 20 * kSecond;

/// Each of the nodes is away for `length`, with as long between them. The last one's return is watched only if that is asked for.
Outages outages_of(const std::vector<Node>& nodes, Fault::Kind stop, Time first, Time length, bool with_return) {
  constexpr Time kCallsInOutage = 40;
  Outages outages{.schedule = {}, .duration = first, .between_calls = length / kCallsInOutage};
  for (const Node node : nodes) {
    outages.schedule.push_back({.kind = stop, .at = outages.duration, .until = outages.duration + length, .nodes = {node}});
    outages.duration += 2 * length;
  }
  if (!with_return) outages.duration -= length;
  return outages;
}

bool is_served_update(const Invoked& one) { return one.outcome == "ok" && one.call.operation != Operation::read; }

/// When the first update succeeded that began after `from`.
std::optional<Time> served_after(const std::vector<Invoked>& calls, Time from) {
  std::optional<Time> first;
  for (const Invoked& one : calls) {
    if (one.began > from && is_served_update(one)) first = std::min(one.ended, first.value_or(one.ended));
  }
  return first;
}

/// In coarse steps, so that a small change of the store leaves its profiles as they are.
Time rounded_scale(Time measured) {
  constexpr Time kLongest = 60 * kSecond;
  for (Time unit = 10 * kMillisecond; unit <= kSecond; unit *= 10) {
    for (const Time step : {10, 15, 20, 30, 50, 70}) {
      if (step * unit * 6 / 5 >= measured) return std::min(step * unit, kLongest);
    }
  }
  return kLongest;
}

class FailoverTrials {
 public:
  FailoverTrials(Fault::Kind stop, const std::function<OutageCalls(const Outages&)>& run) : stop_(stop), run_(run) {}

  void try_role(const Cluster::Group& group, bool repeats) {
    constexpr std::size_t kStoppedMax = 7;
    std::vector<Node> nodes;
    for (std::size_t number = 0; number < std::min(group.size, kStoppedMax); ++number) nodes.push_back(group.node(number));
    if (group.size == 1)
      interrupts(nodes, kShortOutage, /*with_return=*/true);
    else if (repeats)
      stop_one_in_each_run(nodes, group.nodes());
    else
      stop_in_turn(nodes);
  }

  /// Its failover may just take longer. If it outlasts this run too, the quick failovers of other nodes must not set the scale.
  void try_awaited_node() {
    if (!awaited_) return;
    interrupts({*awaited_}, kLongOutage, /*with_return=*/true);
    if (longest_ && !has_recovered_) longest_ = std::max(*longest_, kLongOutage / 2);
  }

  [[nodiscard]] Failover found() const {
    return {longest_ ? rounded_scale(*longest_) : kUsualScale, longest_ || interrupts_, interrupts_, takes_over_};
  }

 private:
  void stop_one_in_each_run(std::vector<Node> nodes, NodeSet role) {
    for (NodeSet untried = role; !nodes.empty();) {
      const NodeSet leaders = leaders_.intersected(untried);
      const Node node = leaders.empty() ? nodes.front() : leaders.at(0);
      std::erase(nodes, node);
      untried.erase(node);
      if (interrupts({node}, kShortOutage, /*with_return=*/false) && leaders_.contains(node)) return;
    }
  }

  /// If the leader has escaped, each node is stopped twice, in case it has come back as the leader.
  void stop_in_turn(const std::vector<Node>& nodes) {
    if (interrupts(nodes, kShortOutage, /*with_return=*/false)) return;
    std::vector<Node> twice;
    for (const Node node : nodes) twice.insert(twice.begin(), 2, node);
    interrupts(twice, kShortOutage, /*with_return=*/false);
  }

  /// Makes a run, and notes what its stops have done.
  bool interrupts(const std::vector<Node>& nodes, Time length, bool with_return) {
    if (is_hopeless_) return false;
    const Outages outages = outages_of(nodes, stop_, first_, length, with_return);
    const OutageCalls made = run_(outages);
    if (!longest_ && first_ == kShortOutage && !made.calls.empty() && served_after(made.calls, -1).value_or(first_) >= first_) {
      first_ = kLongOutage;  // the first election may still have been under way
      return interrupts(nodes, length, /*with_return=*/true);
    }
    is_hopeless_ = made.calls.empty() || (!longest_ && !served_after(made.calls, -1));
    if (is_hopeless_) return false;
    leaders_ = made.leaders;
    Time quickest = length;
    for (const Invoked& one : made.calls) {
      if (is_served_update(one)) quickest = std::min(quickest, one.ended - one.began);
    }
    bool any = false;
    for (const Fault& fault : outages.schedule) {
      const std::optional<Time> served = served_after(made.calls, fault.at);
      const bool goes_on = served && *served < fault.until;
      const bool stops = !goes_on || *served - fault.at > 2 * quickest + outages.between_calls;
      has_recovered_ = served.has_value();
      if (!goes_on && !awaited_) awaited_ = fault.node();
      if (served) longest_ = std::max(longest_.value_or(0), *served - (goes_on ? fault.at : fault.until));
      takes_over_ = takes_over_ || (stops && goes_on);
      any = any || stops;
    }
    interrupts_ = interrupts_ || any;
    return any;
  }

  const Fault::Kind stop_;
  const std::function<OutageCalls(const Outages&)>& run_;
  Time first_ = kShortOutage;    ///< the moment of a run's first fault
  NodeSet leaders_;              ///< at that moment
  std::optional<Node> awaited_;  ///< the first node without which nothing was served
  std::optional<Time> longest_;
  bool is_hopeless_ = false, interrupts_ = false, takes_over_ = false;
  bool has_recovered_ = true;  ///< from the last outage
};

}  // namespace

Failover measure_failover(const Cluster& cluster, Fault::Kind stop, bool repeats, const std::function<OutageCalls(const Outages&)>& run) {
  FailoverTrials trials(stop, run);
  for (const bool is_single : {false, true}) {  // a failover is likelier within a role
    for (const Cluster::Group& group : cluster.groups()) {
      if (group.takes_faults() && is_single == (group.size == 1)) trials.try_role(group, repeats);
    }
  }
  if (cluster.groups().size() > 1 || cluster.groups().front().size > 1) trials.try_awaited_node();
  return trials.found();
}

}  // namespace clio::run
