// Objects whose answers have no single source, and lists in which it cannot be told. An order explains them if the objects give the recorded
// answers along it. A violation is shown by some operations that no order explains, and all their orders are tried here; docs/certificates.md
// has the argument for why the others could not have helped. Tested by tests/certificate/replay_test.cpp.
#include "checker/history/sequential_objects.hpp"
#include "src/verify/definition.hpp"

namespace clio::verify {
namespace {

/// Whether some order of these operations, and of these only, explains them. Those of a unit stay together.
bool explained(const Facts& f, const std::set<OpId>& operations, Steps& steps) {
  std::map<Index, std::vector<OpId>> of_unit;
  for (const OpId op : operations) of_unit[f.unit_of[index(op)]].push_back(op);
  const std::vector<std::pair<Index, std::vector<OpId>>> units(of_unit.begin(), of_unit.end());
  using Configuration = std::pair<std::string, SequentialObjects>;  // by unit, + where it has taken effect; what the keys hold then
  std::set<Configuration> reached{{std::string(units.size(), '-'), SequentialObjects(f.history)}};
  while (!reached.empty()) {
    std::set<Configuration> next;  // with one unit more
    for (const auto& [effective, objects] : reached) {
      std::vector<Index> missing;  // what is unknown may be
      for (std::size_t i = 0; i < units.size(); ++i) {
        if (effective[i] == '-' && f.units[units[i].first].ok) missing.push_back(units[i].first);
      }
      if (missing.empty()) return true;
      for (std::size_t i = 0; i < units.size(); ++i) {
        const auto precedes = [&](Index other) { return steps.take(), f.precedes(other, units[i].first); };
        if (effective[i] == '+' || std::any_of(missing.begin(), missing.end(), precedes)) continue;
        steps.take(4 * (200 + units.size() + objects.size()));  // so much that what is reached fits into memory
        Configuration after(effective, objects);
        after.first[i] = '+';
        if (std::all_of(units[i].second.begin(), units[i].second.end(), [&](OpId op) { return after.second.take(op); })) next.insert(std::move(after));
      }
    }
    reached = std::move(next);
  }
  return false;
}

}  // namespace

void require_replay(const Facts& f, const std::vector<Index>& order, Steps& steps) {
  SequentialObjects objects(f.history);
  for (const Index u : order) {
    for (const OpId op : f.operations(u)) {
      steps.take(objects.size_for(op));
      if (!objects.take(op)) require(false, "operation " + std::to_string(index(op)) + " cannot have its answer there");
    }
  }
}

bool may_go(const Facts& f, const History& rules, OpId gone, const std::set<OpId>& kept) {
  const Index unit = f.unit_of[index(gone)];
  return SequentialObjects::may_go(rules, gone, kept, [&](OpId op) { return f.unit_of[index(op)] == unit ? op < gone : f.precedes(f.unit_of[index(op)], unit); });
}

/// The operations that are not named although a named one may depend on them.
static std::set<OpId> needed(const Facts& f, const History& rules, const std::set<OpId>& named) {
  std::set<OpId> more;
  for (std::size_t i = 0; i < f.history.size(); ++i) {
    if (f.unit_of[i] != kNone && !named.contains(id_at<OpId>(i)) && !may_go(f, rules, id_at<OpId>(i), named)) more.insert(id_at<OpId>(i));
  }
  return more;
}

std::string require_unexplained(const Facts& f, std::set<OpId> named, Steps& steps) {
  std::set<OpId> more = needed(f, f.history, named);
  const bool recognised = !more.empty() && f.built_in && needed(f, *f.built_in, named).empty();
  if (!more.empty() && f.history.object() != Object::user)
    require(false, "operation " + std::to_string(index(*more.begin())) + " is not named, and what is named may depend on it");
  // A stored certificate may leave operations out because its script was recognised as a text. Naming more is always sound.
  for (; !recognised && !more.empty(); more = needed(f, f.history, named)) steps.take(f.history.size() * (named.size() + more.size())), named.merge(more);
  require(!explained(f, named, steps), "an order explains the operations that are named");
  return !recognised ? "" : ", if the script is the " + std::string(name_of(f.built_in->object())) + " that it was recognised as: the operations left out were not checked on it";
}

}  // namespace clio::verify
