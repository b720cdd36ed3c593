// Tested by tests/search/swarm_test.cpp.
#include "src/run/time_scale.hpp"

#include <algorithm>
#include <optional>

namespace clio::run {
namespace {

/// Each of the nodes is away for `length`, with as long between them.
Outages outages_of(NodeSet nodes, Fault::Kind stop, Time length) {
  constexpr Time kCallsInOutage = 40;
  Outages outages{.schedule = {}, .duration = length, .between_calls = length / kCallsInOutage};
  for (const Node node : nodes) {
    outages.schedule.push_back({.kind = stop, .at = outages.duration, .until = outages.duration + length, .nodes = {node}});
    outages.duration += 2 * length;
  }
  return outages;
}

/// A few of each role.
NodeSet nodes_to_stop(const Cluster& cluster) {
  constexpr std::size_t kStoppedMax = 7;
  NodeSet stopped;
  for (std::size_t number = 0; number < kStoppedMax && stopped.size() < kStoppedMax; ++number) {
    for (const Cluster::Group& group : cluster.groups()) {
      if (group.takes_faults()) stopped.insert(group.node(number));
    }
  }
  return stopped;
}

/// When the first update succeeded that began after `from`.
std::optional<Time> served_after(const std::vector<Invoked>& calls, Time from) {
  std::optional<Time> first;
  for (const Invoked& one : calls) {
    const bool counts = one.began > from && one.outcome == "ok" && one.call.operation != Operation::read;
    if (counts) first = std::min(one.ended, first.value_or(one.ended));
  }
  return first;
}

/// In coarse steps, so that a small change of the store leaves its worlds as they are.
Time rounded_scale(Time measured) {
  constexpr Time kLongest = 60 * kSecond;
  for (Time unit = 10 * kMillisecond; unit <= kSecond; unit *= 10) {
    for (const Time step : {10, 15, 20, 30, 50, 70}) {
      if (step * unit * 6 / 5 >= measured) return std::min(step * unit, kLongest);
    }
  }
  return kLongest;
}

}  // namespace

Time time_scale_of(std::size_t nodes, Fault::Kind stop, const std::function<std::vector<Invoked>(const Outages&)>& run,
                   const Roles& roles) {
  NodeSet stopped = nodes_to_stop({nodes, roles});
  std::optional<Time> scale;
  for (const Time length : {2 * kSecond, 20 * kSecond}) {
    const Outages outages = outages_of(stopped, stop, length);
    const std::vector<Invoked> calls = run(outages);
    std::optional<Node> awaited;  // the first node without which nothing was served
    for (const Fault& fault : outages.schedule) {
      const std::optional<Time> served = served_after(calls, fault.at);
      if (!awaited && (!served || *served >= fault.until)) awaited = fault.node();
      if (served) scale = std::max(scale.value_or(0), *served - (*served < fault.until ? fault.at : fault.until));
    }
    if (!awaited || nodes == 1 || calls.empty()) break;
    stopped = NodeSet().with(*awaited);
  }
  return scale ? rounded_scale(*scale) : kUsualScale;
}

}  // namespace clio::run
