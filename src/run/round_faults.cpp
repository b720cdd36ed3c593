// Tested by tests/search/rounds_test.cpp.
#include "src/run/round_faults.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {

RoundFaults::RoundFaults(const Scenario& scenario, FaultRunner& runner, Due due)
    : scenario_(scenario), cluster_(scenario.cluster()), runner_(runner), due_(std::move(due)) {}

void RoundFaults::let_talk(Time now, NodeSet side, Time gap) {
  while (release_one(now)) {
  }
  if (round_) end(now, *round_);
  side = side.with(NodeSet::first(scenario_.nodes).without(cluster_.targets()));
  round_ = begin(now, {.kind = Fault::Kind::round, .side = side, .amount = gap, .connects = scenario_.faults.rounds.value().connects});
}

void RoundFaults::hold(Time now, Node from, Node to, bool overtaken) {
  holds_.push_back(begin(now, {.kind = Fault::Kind::hold, .nodes = {from}, .side = NodeSet().with(to), .overtaken = overtaken}));
}

bool RoundFaults::release_one(Time now) {
  if (holds_.empty()) return false;
  end(now, holds_.back());
  holds_.pop_back();
  return true;
}

void RoundFaults::reset(Time now, Node one, Node other) {
  end(now, begin(now, {.kind = Fault::Kind::reset, .nodes = {one}, .side = NodeSet().with(other)}));
}

void RoundFaults::crash(Time now, Node node, Random& random) {
  const Faults& faults = scenario_.faults;
  const Cluster::Group& group = cluster_.group_of(node);
  const std::size_t most = faults.down_max != 0 ? faults.down_max : std::max<std::size_t>(1, group.minority());
  if (!group.takes_faults() || is_down(node) || recovering_.intersected(group.nodes()).without(node).size() >= most) return;
  recovering_.insert(node);
  const bool kill = random.chance(faults.kills);
  crashes_[node] = begin(now, {.kind = Fault::Kind::crash, .nodes = {node}, .torn = !kill && random.chance(faults.torn), .kill = kill});
}

void RoundFaults::set_paused(Time now, Node node, bool paused) {
  if (!paused) return end(now, pauses_, node);
  if (!pauses_.contains(node) && !is_down(node)) pauses_[node] = begin(now, {.kind = Fault::Kind::pause, .nodes = {node}});
}

Time RoundFaults::end_all(Time now) {
  while (release_one(now)) {
  }
  if (round_) end(now, *std::exchange(round_, std::nullopt));
  for (const Node node : cluster_.targets()) {
    end(now, crashes_, node);
    end(now, pauses_, node);
  }
  return last_end_;
}

std::size_t RoundFaults::begin(Time now, Fault fault) {
  fault.at = now + 1;
  fault.until = std::max(scenario_.duration, now + 2);
  const std::size_t number = runner_.add(std::move(fault));
  due_(now + 1, number, true);
  return number;
}

void RoundFaults::end(Time now, std::size_t number) {
  const Time until = std::max(now, runner_.schedule()[number].at) + 1;
  last_end_ = std::max(last_end_, until);
  runner_.shorten(number, until);
  due_(until, number, false);
}

void RoundFaults::end(Time now, ByNode& faults, Node node) {
  if (const auto fault = faults.extract(node)) end(now, fault.mapped());
}

}  // namespace clio::run
