// Tested by tests/testing/search/rounds_test.cpp.
#include "src/simulator/swarm/round_faults.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {

RoundFaults::RoundFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, Due due)
    : scenario_(scenario), cluster_(scenario.cluster()), members_(members), runner_(runner), due_(std::move(due)) {}

void RoundFaults::let_talk(Time now, NodeSet side, Time gap) {
  while (release_one(now)) {
  }
  if (round_) end(now, *round_);
  side = side.with(NodeSet::first(scenario_.nodes).without(cluster_.targets()));
  round_ =
      begin(now, {.kind = Fault::Kind::round, .side = side, .amount = gap, .connects = scenario_.faults.rounds.value().handshakes_pass});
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

bool RoundFaults::may_go_down(Node node) const {
  const Cluster::Group& group = cluster_.group_of(node);
  const std::size_t most = members_.down_max_of(group, scenario_.faults.down_max);
  return group.takes_faults() && !is_down(node) && recovering_.intersected(group.nodes()).without(node).size() < most;
}

bool RoundFaults::crash(Time now, Node node, Random& random) {
  if (!may_go_down(node)) return false;
  const bool kill = random.chance(scenario_.faults.kills);
  Fault fault{.kind = Fault::Kind::crash, .nodes = {node}, .torn = !kill && random.chance(scenario_.faults.torn), .kill = kill};
  // Other rounds need the packets of a former leader to wait, and drop them by resets.
  if (scenario_.faults.rounds.value().has_single_operations) fault.lost_to = draw_lost_to(scenario_.faults, fault, scenario_.nodes, random);
  return stop(now, std::move(fault));
}

bool RoundFaults::stop(Time now, Fault fault) {
  const Node node = fault.node();
  if (!may_go_down(node)) return false;
  if (fault.kind != Fault::Kind::crash) set_paused(now, node, false);  // or it could not shut down
  recovering_.insert(node);
  crashes_[node] = begin(now, std::move(fault));
  return true;
}

void RoundFaults::run_for(Time now, Time length, Fault fault) {
  const std::size_t number = timed_.emplace_back(begin(now, std::move(fault)));
  const Time until = std::min(now + 1 + length, runner_.schedule()[number].until);
  runner_.shorten(number, until);
  due_(until, number, false);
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
  for (const std::size_t number : timed_) {
    if (runner_.schedule()[number].until > now) end(now, number);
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
