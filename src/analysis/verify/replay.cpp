// Objects whose answers have no single source, and lists in which it cannot be told. An order explains them if the objects give the recorded
// answers along it. A violation is shown by some operations that no order explains, and all their orders are tried here.
//
// The others could not have helped. Suppose that an order σ explains the history. We show that σ also explains the named operations alone,
// so the verifier's exhaustive search would have found an order.
//
// Keys are independent, so take one, and let t be its last named observer in σ. After t, every named operation is possible in any state.
// Before t, remove the unnamed operations:
// - One that changes nothing leaves no trace.
// - One that nobody observes comes after t anyway. The base says so, or a later read of the list would show it.
// - Queue, stack. Let V be the removed values. Remove everything that put in or took out a value of V. No ok operation among these is
//   named. A named unknown taker is then a transaction of its own, and counts as having had no effect. An unnamed unknown taker took no
//   named value, since named ok operations took them all. The object now holds what it held in σ, without V. So the oldest or youngest of
//   the rest is unchanged, and empty stays empty.
// - Mutex. All operations of a process go together. The mutex is then free while that process held it, and otherwise unchanged.
// - Counter. A named read after a removed add shows the initial value, and none of the remaining or removed adds is negative. So all adds
//   before it add 0.
//
// Tested by tests/analysis/certificate/replay_test.cpp.
#include "checker/history/sequential_objects.hpp"
#include "src/analysis/verify/definition.hpp"

namespace clio::verify {
namespace {

/// Whether some order of these operations, and of these only, explains them as far as the last that is named. Those of a unit stay together.
bool explained(const Facts& f, const std::set<OpId>& operations, const std::set<OpId>& named, Steps& steps) {
  std::map<Index, std::vector<OpId>> of_unit;
  for (const OpId op : operations) of_unit[f.unit_of[index(op)]].push_back(op);
  const std::vector<std::pair<Index, std::vector<OpId>>> units(of_unit.begin(), of_unit.end());
  using Configuration = std::pair<std::string, SequentialObjects>;  // by unit, + where it has taken effect; what the keys hold then
  std::set<Configuration> reached{{std::string(units.size(), '-'), SequentialObjects(f.history)}};
  while (!reached.empty()) {
    std::set<Configuration> next;  // with one unit more
    for (const auto& [effective, objects] : reached) {
      std::vector<Index> missing;  // what is unknown may be
      for (std::size_t i = 0; i < units.size(); ++i)
        if (effective[i] == '-' && f.units[units[i].first].ok) missing.push_back(units[i].first);
      if (std::none_of(named.rbegin(), named.rend(), [&](OpId op) { return std::binary_search(missing.begin(), missing.end(), f.unit_of[index(op)]); })) return true;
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
  for (const Index u : order)
    for (const OpId op : f.operations(u)) {
      steps.take(objects.size_for(op));
      if (!objects.take(op)) require(false, "operation " + std::to_string(index(op)) + " does not return its recorded result when the certificate's order is replayed");
    }
}

bool may_go(const Facts& f, const History& rules, OpId gone, const std::set<OpId>& kept) {
  const Index unit = f.unit_of[index(gone)];
  return SequentialObjects::may_go(rules, gone, kept, [&](OpId op) { return f.unit_of[index(op)] == unit ? op < gone : f.precedes(f.unit_of[index(op)], unit); });
}

/// The first operation that is not named although a named one may depend on it, or kNoOp.
static OpId first_needed(const Facts& f, const History& rules, const std::set<OpId>& named) {
  for (std::size_t i = 0; i < f.history.size(); ++i)
    if (f.unit_of[i] != kNone && !named.contains(id_at<OpId>(i)) && !may_go(f, rules, id_at<OpId>(i), named)) return id_at<OpId>(i);
  return kNoOp;
}

std::string require_unexplained(const Facts& f, const std::set<OpId>& named, Steps& steps) {
  const OpId needed = first_needed(f, f.history, named);
  const bool recognised = needed != kNoOp && f.built_in && first_needed(f, *f.built_in, named) == kNoOp;
  require(needed == kNoOp || f.history.object() == Object::user, "operation " + std::to_string(index(needed)) + " is omitted, but may affect a listed operation's result");
  // A stored certificate may leave operations out because its script was recognised as a text. Then the search also gets all operations on
  // the named keys that may come before a named one, so it would find the beginning of any order that explains the history.
  std::set<OpId> searched = named;
  for (std::size_t i = 0; needed != kNoOp && !recognised && i < f.history.size(); ++i)
    if (f.unit_of[i] != kNone && std::any_of(named.begin(), named.end(), [&](OpId op) { return f.history.key(op) == f.history.key(id_at<OpId>(i)); }) &&
        !std::all_of(named.begin(), named.end(), [&](OpId op) { return f.precedes(f.unit_of[index(op)], f.unit_of[i]); })) searched.insert(id_at<OpId>(i));
  require(!explained(f, searched, named, steps), "the listed operations are not a violation: they have a valid order");
  return !recognised ? "" : ", if the script behaves like the built-in " + std::string(name_of(f.built_in->object())) + " (omitted operations were not checked against the script)";
}

}  // namespace clio::verify
