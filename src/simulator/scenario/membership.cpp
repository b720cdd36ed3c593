// Tested by tests/testing/search/changes_test.cpp.
#include "src/simulator/scenario/membership.hpp"

namespace clio::run {

NodeSet Membership::nodes() const {
  NodeSet all;
  for (const Rules& group : groups_) all = all.with(group.nodes);
  return all;
}

const Membership::Rules* Membership::rules_of(Node node) const {
  for (const Rules& group : groups_) {
    if (group.nodes.contains(node)) return &group;
  }
  return nullptr;
}

std::size_t Membership::minority_of(const Cluster::Group& group) const {
  const Rules* const rules = rules_of(group.node(0));
  return rules == nullptr || rules->least >= group.size ? group.minority() : (rules->least - 1) / 2;
}

NodeSet Membership::missing_from_some_set(Random& random) const {
  if (!left_before_.empty() && random.chance(doubtful_.empty() ? 0.8 : 0.5)) return random.one_of(left_before_);
  return leaving_.without(doubtful_).with(doubtful_.intersected(NodeSet::from_bits(random.next())));
}

std::string_view Membership::why_not(Node node, bool adds) const {
  const Rules* const rules = rules_of(node);
  if (rules == nullptr) return "the server file has no membership commands for the node";
  if (adds ? is_in(node) : is_out(node)) return adds ? "the node is already a member" : "the node is not a member";
  if (!adds && rules->nodes.without(leaving_.with(doubtful_).with(node)).size() < rules->least)
    return "too few confirmed members would remain";
  // A node must never be emptied while it may be a member, nor be added with the data of a member that was removed.
  const State& state = states_[index(node)];
  const bool turns = leaving_.contains(node) == adds;
  if (rules->returns_empty && turns && (doubtful_.contains(node) || state.adding + state.removing > 0))
    return "the node's previous membership change has not completed";
  return "";
}

Membership::Attempt Membership::begin(Node node, bool adds) {
  constexpr std::size_t kRecentSets = 5;
  State& state = states_[index(node)];
  if (adds && empties(node)) {
    ++state.returns;  // a refusal does not undo this, so the addition must be repeated
  } else if (adds ? is_out(node) : is_in(node)) {
    state.was_out = adds;
  }
  if (leaving_.contains(node) == adds) {
    ++state.turns;
    left_before_.push_back(leaving_);
    if (left_before_.size() > kRecentSets) left_before_.erase(left_before_.begin());
    adds ? leaving_.erase(node) : leaving_.insert(node);
  }
  doubtful_.insert(node);
  ++(adds ? state.adding : state.removing);
  return {node, adds, state.turns, (adds ? state.removing : state.adding) == 0};
}

void Membership::end(const Attempt& attempt, bool succeeded) {
  State& state = states_[index(attempt.node)];
  --(attempt.adds ? state.adding : state.removing);
  state.was_out.reset();
  // An emptied node has a new identity, which an old request cannot remove.
  if (!succeeded && !attempt.adds && !rules_of(attempt.node)->returns_empty) late_removals_.insert(attempt.node);
  if (succeeded && attempt.is_alone && attempt.turn == state.turns) doubtful_.erase(attempt.node);
}

void Membership::end_refused(const Attempt& attempt) {
  State& state = states_[index(attempt.node)];
  --(attempt.adds ? state.adding : state.removing);
  if (!state.was_out || state.adding + state.removing > 0) return;
  *state.was_out ? leaving_.insert(attempt.node) : leaving_.erase(attempt.node);
  state.was_out.reset();
  doubtful_.erase(attempt.node);
}

}  // namespace clio::run
