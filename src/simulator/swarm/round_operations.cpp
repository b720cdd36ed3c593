// Without a leader, most bugs live inside one operation: its messages reach some nodes, and then its sender stops. So in these runs each
// round has one operation, which can reach only its own bare majority. Many updates are interrupted, and their node often crashes.
//
//     all links are cut:   next_round -> prepare_operation -> send_operation
//     the side may talk:   connect_operation -> [interrupt_operation]
//
// The client chooses the node, so the side is drawn once the request is on its way.
//
// Tested by tests/testing/search/rounds_test.cpp. tests/testing/search/find_bugs.py measures how fast it finds bugs.
#include "src/simulator/swarm/rounds.hpp"

namespace clio::run {

/// A client that finds its node down moves to another, so a restarted node gets a little time to listen again.
void Rounds::prepare_operation(Time now) {
  changes_.between_rounds(now, leaders_, static_cast<double>(progress_.rounds) / static_cast<double>(odds_.rounds));
  bool restarts = false;
  for (const Node node : cluster_.targets()) restarts = restarts || faults_.is_down(node);
  run_only(now, cluster_.targets());
  wait(now, restarts ? odds_.time_scale / 8 : 0, &Rounds::send_operation);
}

void Rounds::send_operation(Time now) {
  operation_ = {.call = clients_.ask_once(now)};
  wait(now, operation_.call ? odds_.time_scale / 4 : 0, &Rounds::connect_operation, Awaited::request);
}

void Rounds::requested(Time now, std::size_t session, Node node) {
  if (awaited_ != Awaited::request || !operation_.call || operation_.call->session != session) return;
  operation_.node = node;
  run_next_phase(now);
}

void Rounds::connect_operation(Time now) {
  // The node that the client has asked may only forward the request, or redirect the client.
  const Node coordinator = are_leaders_logged_ ? leaders_.present : operation_.node;
  const NodeSet avoided = random_.chance(odds_.bypass_probability) ? interrupted_side_ : NodeSet();
  side_ = sides_.bare_majority({.with = coordinator, .no_members = changes_.leaving(), .avoided = avoided});
  if (cluster_.targets().contains(operation_.node) && !side_.contains(operation_.node)) {
    const NodeSet replaceable = side_.intersected(cluster_.group_of(operation_.node).nodes()).without(NodeSet().with(coordinator));
    if (!replaceable.empty()) side_.erase(some_node_of(replaceable, random_));
    side_.insert(operation_.node);
  }
  operation_.node = coordinator;
  for (const Node from : side_) {
    for (const Node to : side_) {
      if (from < to && random_.chance(odds_.reset_probability)) faults_.reset(now, from, to);
    }
  }
  faults_.let_talk(now, side_, odds_.release_gap);
  changes_.in_round(now, leaders_, side_);

  const bool updates = operation_.call && operation_.call->operation != Operation::read;
  if (!updates || !random_.chance(odds_.interrupt_probability))
    return wait(now, 2 * odds_.time_scale, &Rounds::next_round, Awaited::operation);
  operation_.steps_left = 1 + random_.below(steps_of_commit());
  wait(now, 2 * odds_.time_scale, &Rounds::interrupt_operation, Awaited::operation);
}

void Rounds::interrupt_operation(Time now) {
  interrupted_side_ = side_;
  cut_all_links(now);
  const bool crashes = cluster_.targets().contains(operation_.node) && random_.chance(odds_.crash_probability);
  if (crashes && faults_.crash(now, operation_.node, random_)) changes_.after_crash(now, operation_.node);
  wait(now, odds_.round_trip, &Rounds::next_round);
}

}  // namespace clio::run
