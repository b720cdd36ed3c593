// Tested by tests/testing/search/changes_test.cpp.
#include "src/simulator/scenario/versions.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {

std::string_view name_of(RollBack roll_back) {
  return roll_back == RollBack::never ? "never" : roll_back == RollBack::always ? "always" : "while-mixed";
}

NodeSet Versions::nodes_with(std::size_t version) const {
  NodeSet found;
  for (const Node node : rules_.nodes) {
    if (of(node) == version || last_started_[index(node)] == version) found.insert(node);
  }
  return found;
}

std::string_view Versions::why_not(Fault::Kind kind, Node node) const {
  if (kind == Fault::Kind::finalize && !rules_.finalizes) return "the server file has no finalize command";
  if (kind == Fault::Kind::finalize) node = rules_.nodes.at(0);
  if (!rules_.nodes.contains(node)) return "the server file does not define versions for the node";
  const std::size_t version = of(node);
  const bool has_older = version > 0 && !nodes_with(version - 1).empty(), has_newer = !nodes_with(version + 1).empty();
  if (kind == Fault::Kind::finalize) {
    if (version == 0 || has_older || has_newer) return "not all nodes have been upgraded";
    return version == finalized_ ? "this version is already finalized" : "";
  }
  if (version != last_started_[index(node)]) return "the node has not restarted since its last version change";
  if (kind == Fault::Kind::upgrade) {
    if (version + 1 == rules_.count) return "the node already has the newest version";
    if (has_older) return "another node is a version behind";
    for (const Node other : rules_.nodes) {
      if (of(other) < last_started_[index(other)]) return "another node is being rolled back";  // and all would be new for a moment
    }
    return rules_.finalizes && version > finalized_ ? "the node's version is not finalized" : "";
  }
  if (version == lowest_)
    return version == 0 ? "the node already has the oldest version" : "Clio has already tried to finalize the version";
  if (has_newer) return "another node is a version ahead";
  bool is_mixed = false;  // an old node that is about to become new does not count
  for (const Node other : rules_.nodes) is_mixed = is_mixed || of(other) < version;
  return rules_.roll_back == RollBack::always || (rules_.roll_back == RollBack::while_mixed && is_mixed)
             ? ""
             : "the roll_back setting does not allow it";
}

std::optional<Fault::Kind> Versions::some_move(Node node, bool lingers, Random& random) const {
  if (lingers && why_not(Fault::Kind::rollback, node).empty() && random.chance(0.5)) return Fault::Kind::rollback;
  if (!why_not(Fault::Kind::upgrade, node).empty()) return std::nullopt;
  bool stays_mixed = rules_.roll_back == RollBack::always;
  for (const Node other : rules_.nodes.without(node)) stays_mixed = stays_mixed || of(other) == of(node);
  return lingers && !stays_mixed ? std::nullopt : std::optional(Fault::Kind::upgrade);
}

std::size_t Versions::begin(Fault::Kind kind, Node node) {
  if (kind == Fault::Kind::finalize) return lowest_ = of(rules_.nodes.at(0));
  std::size_t& version = next_[index(node)];
  return kind == Fault::Kind::upgrade ? ++version : --version;
}

void Versions::finalized(std::size_t version) { finalized_ = std::max(finalized_, version); }

bool Versions::started(Node node) {
  if (!rules_.nodes.contains(node)) return false;
  for (const Node other : rules_.nodes) have_been_mixed_ = have_been_mixed_ || of(other) != of(node);
  const bool has_moved = std::exchange(last_started_[index(node)], of(node)) != of(node);
  bool all_are_newest = true;
  for (const Node other : rules_.nodes) all_are_newest = all_are_newest && last_started_[index(other)] + 1 == rules_.count;
  have_been_newest_ = have_been_newest_ || all_are_newest;
  return has_moved;
}

}  // namespace clio::run
