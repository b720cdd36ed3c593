// Tested by tests/testing/search/rounds_test.cpp and tests/testing/gate/changes_test.cpp.
#include "src/simulator/swarm/round_sides.hpp"

#include <utility>

#include "checker/support/assert.hpp"

namespace clio::run {

RoundSides::RoundSides(const Scenario& scenario, RoundChanges& changes, Random& random)
    : odds_(scenario.faults.rounds.value()), cluster_(scenario.cluster()), changes_(changes), random_(random) {}

NodeSet RoundSides::draw(NodeSet previous, Node leader) {
  if (random_.chance(odds_.same_side_probability)) return previous;
  const double lot = random_.fraction();
  const Node left_out = random_.chance(odds_.exclude_leader_probability) ? leader : kNobody;
  // While a change is in doubt, the nodes may disagree about the members. A majority of an older set is then worth more tries.
  const bool is_of_any_set = changes_.chance(changes_.doubtful().empty() ? 0.1 : 0.6);
  const NodeSet no_members = is_of_any_set ? changes_.no_members() : changes_.leaving();
  if (lot < odds_.all_nodes_probability) return cluster_.targets();
  return bare_majority({.too_few = lot < odds_.all_nodes_probability + odds_.minority_probability,
                        .without = left_out,
                        .no_members = no_members,
                        .may_be_lone = true});
}

NodeSet RoundSides::bare_majority(const Wish& wish) {
  constexpr double kSmallRoleLacksOneProbability = 0.3;
  NodeSet side;
  for (const Cluster::Group& group : cluster_.groups()) {
    if (!group.takes_faults()) continue;
    NodeSet rest = group.nodes().without(wish.no_members);
    const std::size_t members = rest.size();
    const bool lacks_one =
        group.size < 3 ? wish.with == kNobody && random_.chance(kSmallRoleLacksOneProbability) : wish.too_few && members > 3;
    if (rest.contains(wish.without) && (members >= 3 || lacks_one)) rest.erase(wish.without);
    if (group.nodes().contains(wish.with)) side.insert(wish.with);  // a leader that removes itself must still commit that
    const bool is_lone = cluster_.groups().size() > 1 && members >= 3 && wish.may_be_lone && random_.chance(odds_.lone_node_probability);
    const std::size_t wanted = is_lone ? 1 : majority(members) - (lacks_one ? 1 : 0);
    CLIO_ASSERT(wanted <= rest.size());
    for (std::size_t taken = 0; taken < wanted; ++taken) {
      const NodeSet preferred = rest.without(wish.avoided);
      const Node node = rest.contains(wish.with) ? wish.with : some_node_of(preferred.empty() ? rest : preferred, random_);
      rest.erase(node);
      side.insert(node);
    }
  }
  return side.empty() ? cluster_.targets() : side;
}

std::optional<NodeSet> RoundSides::after_change(Node leader) {
  constexpr double kProbability = 0.7;  // otherwise the change stays on few nodes, which other bugs need
  if (!std::exchange(have_members_changed_, false) || !changes_.chance(kProbability)) return std::nullopt;
  return bare_majority({.with = leader, .no_members = changes_.leaving()});
}

std::optional<NodeSet> RoundSides::rival() {
  constexpr double kProbability = 0.8, kLastRivalProbability = 0.6;
  constexpr int kDraws = 8;  // few sets of members have a rival at all
  if (last_served_.empty() || !changes_.chance(kProbability)) return std::nullopt;
  for (int draws = 0; draws < kDraws; ++draws) {
    const NodeSet side = bare_majority({.no_members = changes_.no_members(), .avoided = last_served_});
    if (!side.intersected(last_served_).intersected(changes_.changing()).empty()) continue;
    if (changes_.chance(kLastRivalProbability)) last_served_.clear();
    return side;
  }
  return std::nullopt;
}

}  // namespace clio::run
