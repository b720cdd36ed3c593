// An append can fill the next place if no unused acknowledged append returned before its call. Of several with the right value, the one
// that returned first is the best choice: the others stay usable for longer. So one greedy pass is exact.
//
// Tested by tests/checker/evidence/element_story_test.cpp.

#include "checker/explain/objects/first_misfit.hpp"

#include <map>
#include <set>
#include <utility>

#include "checker/objects/small.hpp"

namespace clio {

std::optional<Misfit> first_misfit(const CertainOrder& order, const Timeline& appends, const ListRead& list, const LeftOut& left_out) {
  const History& history = order.history();
  const auto after_base = [&](OpId append) { return list.base == kNoOp || order.before(list.base, append); };
  std::set<OpId> used{left_out.append};
  std::map<ValueId, std::set<std::pair<Time, OpId>>> usable;
  std::map<ValueId, OpId> last_used;
  auto due = appends.by_end().begin();
  auto called = appends.by_begin().begin();
  for (std::size_t place = 0;; ++place) {
    while (due != appends.by_end().end() && (used.contains(*due) || !after_base(*due))) ++due;
    const OpId overdue = due == appends.by_end().end() || history.status(*due) != Status::ok ? kNoOp : *due;
    if (place == list.elements.size()) {
      if (overdue == kNoOp || !order.before(overdue, list.read)) return std::nullopt;
      return Misfit{.place = place, .overdue = overdue};
    }
    if (place == left_out.place) continue;
    for (; called != appends.by_begin().end() && !order.before(list.read, *called); ++called) {
      if (overdue != kNoOp && order.before(overdue, *called)) break;
      if (*called == left_out.append || (list.base != kNoOp && order.before(*called, list.base))) continue;
      usable[history.value(*called)].emplace(after_base(*called) ? settled(history, *called) : kNever, *called);
    }
    auto& equal = usable[list.elements[place]];
    OpId& twin = last_used.try_emplace(list.elements[place], kNoOp).first->second;
    if (equal.empty()) return Misfit{.place = place, .overdue = overdue, .twin = twin};
    twin = equal.begin()->second;
    used.insert(twin);
    equal.erase(equal.begin());
  }
}

}  // namespace clio
