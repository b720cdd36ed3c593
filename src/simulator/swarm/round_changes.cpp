// Tested by tests/testing/search/rounds_test.cpp and tests/testing/gate/changes_test.cpp.
#include "src/simulator/swarm/round_changes.hpp"

#include <vector>

namespace clio::run {

RoundChanges::RoundChanges(const Scenario& scenario, const Changes& changes, RoundFaults& faults)
    : scenario_(scenario),
      odds_(scenario.faults.rounds.value()),
      changes_(changes),
      faults_(faults),
      random_(Random(scenario.seed).fork(kChanges)) {}

Node RoundChanges::aim(NodeSet among, const Leaders& leaders) {
  if (among.contains(leaders.present) && random_.chance(0.5)) return leaders.present;
  const NodeSet former = among.intersected(leaders.all).without(leaders.present);
  return some_node_of(!former.empty() && random_.chance(0.4) ? former : among, random_);
}

void RoundChanges::between_rounds(Time now, const Leaders& leaders, double progress) {
  lingers_ = progress < odds_.mixed_versions_share;
  run_commands(now, leaders);
  if (random_.chance(odds_.version_move_probability)) return move_version(now, leaders);
  if (random_.chance(odds_.restart_probability))
    faults_.stop(now, {.kind = Fault::Kind::restart, .nodes = {aim(scenario_.cluster().targets(), leaders)}});
}

void RoundChanges::in_round(Time now, const Leaders& leaders, NodeSet side) {
  run_commands(now, leaders);
  if (random_.chance(odds_.stall_probability)) {
    const Time takes = random_.across(2 * odds_.time_scale, 6 * odds_.time_scale);
    faults_.run_for(now, odds_.time_scale, {.kind = Fault::Kind::stall, .nodes = {aim(side, leaders)}, .amount = takes});
  }
  if (!lingers_ && random_.chance(odds_.version_move_probability) && changes_.versions.why_not(Fault::Kind::finalize).empty())
    faults_.run_for(now, 1, {.kind = Fault::Kind::finalize});
}

void RoundChanges::after_crash(Time now, Node node) {
  if (!random_.chance(odds_.version_move_probability)) return;
  if (const auto kind = changes_.versions.some_move(node, lingers_, random_)) faults_.run_for(now, 1, {.kind = *kind, .nodes = {node}});
}

/// A command comes again only after the time of its undo, because that may be all that makes it safe.
void RoundChanges::run_commands(Time now, const Leaders& leaders) {
  for (const std::string& name : scenario_.faults.commands) {
    const bool is_urgent = undone_at_[name] == 0 && !scenario_.calls_on_demand();  // such a run may have only a few rounds
    if (changes_.are_named(name) || now < undone_at_[name] || !random_.chance(is_urgent ? 0.7 : odds_.command_probability)) continue;
    const Time length = random_.across(1 + odds_.time_scale / 2, 6 * odds_.time_scale);
    undone_at_[name] = now + length + 1;
    faults_.run_for(now, length, {.kind = Fault::Kind::command, .nodes = {aim(scenario_.cluster().targets(name), leaders)}, .name = name});
  }
}

void RoundChanges::move_version(Time now, const Leaders& leaders) {
  for (NodeSet rest = changes_.versions.nodes(); !rest.empty();) {
    const Node node = aim(rest, leaders);
    rest.erase(node);
    const auto kind = changes_.versions.some_move(node, lingers_, random_);
    if (kind && faults_.stop(now, {.kind = *kind, .nodes = {node}})) return;
  }
}

bool RoundChanges::plan_members(bool can_succeed) {
  // Nobody knows which sides can serve while a doubt lasts, so most rounds are then wasted.
  to_repeat_ = can_succeed && chance(0.8) ? changes_.members.doubtful() : NodeSet();
  changes_left_ = chance(odds_.member_change_probability) ? static_cast<std::size_t>(random_.between(1, 3)) : 0;
  changed_.clear();
  return changes_left_ > 0;
}

Node RoundChanges::change_members(Time now, Node leader) {
  const Membership& members = changes_.members;
  const auto ask = [&](Node node, bool adds) {
    faults_.run_for(now, 1, {.kind = adds ? Fault::Kind::add : Fault::Kind::remove, .nodes = {node}});
    return node;
  };
  for (const Node node : to_repeat_ = to_repeat_.intersected(members.doubtful())) {
    to_repeat_.erase(node);
    if (members.why_not(node, !leaving().contains(node)).empty()) return ask(node, !leaving().contains(node));
  }
  std::vector<Node> lots;
  for (const Node node : changes_left_ > 0 ? members.nodes().without(changed_) : NodeSet()) {
    const bool adds = leaving().contains(node);
    if (members.why_not(node, adds).empty()) lots.insert(lots.end(), adds ? 2 : 1, node);  // or most nodes would be out most of the time
  }
  if (changes_left_ > 1) std::erase(lots, leader);  // a leader that has removed itself takes no further change
  if (lots.empty()) return kNobody;
  const Node node = random_.one_of(lots);
  --changes_left_;
  changed_.insert(node);
  return ask(node, leaving().contains(node));
}

}  // namespace clio::run
