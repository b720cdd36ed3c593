// Tested by tests/asynchronous.

#include "checker/asynchronous/blamed_elements.hpp"

#include <algorithm>
#include <set>
#include <unordered_set>

#include "checker/asynchronous/changed_histories.hpp"
#include "checker/asynchronous/sweep.hpp"
#include "checker/engines/elements.hpp"
#include "checker/engines/linearizable/attempt.hpp"
#include "checker/explain/small.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/support/limit_reached.hpp"

namespace clio::asynchronous {
namespace {

/// The elements that the core's operations name, in the order of the file, and then the others that its reads show.
std::vector<Value> suspects_of(const History& view, std::span<const OpId> core) {
  std::vector<Value> suspects;
  std::unordered_set<ValueId> named;
  for (const OpId op : core) {
    if (view.kind(op) != Kind::read && named.insert(view.value(op)).second) suspects.push_back(view.value_at(view.value(op)));
  }
  const Elements known(view, core);
  std::set<Value> strange;
  for (const OpId op : core) {
    if (view.kind(op) != Kind::read) continue;
    for (const Value& value : shown_by(view, op)) {
      if (known.find(value) == Elements::kNone && strange.insert(value).second) suspects.push_back(value);
    }
  }
  return suspects;
}

std::vector<Value> sorted_union(std::vector<Value> some, std::span<const Value> more) {
  some.insert(some.end(), more.begin(), more.end());
  std::sort(some.begin(), some.end());
  return some;
}

/// False also if that is hard to tell.
bool shows_violation(const History& part, bool one_read, Budget& budget) try {
  const BaseRelations relations(part);
  if (one_read && sweep_applies(relations, part, KeyId{})) return !sweep(relations, part, KeyId{}, budget, [](const auto&) {}).empty();
  return attempt_linearizable(relations, budget, Effort::brief).answer == Answer::violated;
} catch (const LimitReached&) {
  return false;
}

}  // namespace

BlamedElements blamed_elements(const History& view, std::span<const OpId> core, Budget& budget) {
  BlamedElements blamed;
  std::size_t reads = 0;
  for (std::size_t i = 0; i < view.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (view.key(op) != view.key(core.front()) || !takes_part(view, op)) continue;
    if (is_read(view, op) && !std::binary_search(core.begin(), core.end(), op)) continue;
    blamed.operations.push_back(op);
    reads += is_read(view, op) ? 1 : 0;
  }
  const std::vector<Value> all = suspects_of(view, core);
  const auto suffices = [&](std::span<const Value> more) {
    if (budget.spent_now()) return false;
    const SubHistory part = projected(view, blamed.operations, sorted_union(blamed.elements, more));
    return !part.history.empty() && shows_violation(part.history, reads == 1, budget);
  };
  // Invariant: the blamed elements and the suspects together show the violation.
  constexpr std::size_t kBlamedMax = 8;
  std::span<const Value> suspects = all;
  if (const std::size_t named = Elements(view, core).size(); named < all.size() && suffices(suspects.first(named))) {
    suspects = suspects.first(named);
  }
  while (!suspects.empty() && blamed.elements.size() < kBlamedMax) {
    const std::size_t half = suspects.size() / 2;
    if (half > 0 && suffices(suspects.first(half))) {
      suspects = suspects.first(half);
    } else if (half > 0 && suffices(suspects.subspan(half))) {
      suspects = suspects.subspan(half);
    } else {  // the last of the shortest prefix that suffices is needed
      std::size_t low = half, high = suspects.size();
      while (low + 1 < high) (suffices(suspects.first((low + high) / 2)) ? high : low) = (low + high) / 2;
      blamed.elements.push_back(suspects[high - 1]);
      suspects = suspects.first(suffices({}) ? 0 : high - 1);
    }
  }
  blamed.elements = sorted_union(std::move(blamed.elements), suspects);
  return blamed;
}

}  // namespace clio::asynchronous
