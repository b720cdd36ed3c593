// Counterexamples of read-your-writes and monotonic-reads on counters (docs/semantics.md, "Session guarantees of counters").
//
// What a session did itself bounds a read whatever else happened, so those operations suffice. The bound on the other side comes from all
// adds that the read may have seen, so none of them may be missing.
//
// Tested by tests/checker/evidence/counter_bounds_test.cpp.

#include "checker/validate/counter_bounds.hpp"

#include <algorithm>

#include "checker/budget/limit_reached.hpp"
#include "checker/validate/closed.hpp"
#include "checker/validate/specification.hpp"

namespace clio::validate {
namespace {

bool read_breaks_a_bound(const History& history, const Model& model, std::span<const OpId> operations, OpId read) {
  __extension__ using Sum = __int128;
  const auto number = [&](ValueId id) -> Sum {
    const Value value = history.value_at(id);
    return value.as_int() == nullptr ? 0 : *value.as_int();
  };
  const Sum initial = number(history.initial(history.key(read))), returned = number(history.value(read));
  Sum with_own = initial, with_all = initial, highest = initial, lowest = initial;
  bool rises = false, falls = false, all_kept = true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(read) || !participates(history, op)) continue;
    const Sum value = number(history.value(op));
    const bool kept = std::ranges::binary_search(operations, op), known = kept && session_ordered(history, op, read);
    if (history.kind(op) == Kind::add) {
      rises = rises || value > 0;
      falls = falls || value < 0;
      if (session_ordered(history, read, op)) continue;
      with_all += value;
      all_kept = all_kept && (kept || value == 0);
      if (known && model == kReadYourWrites) with_own += value;
    } else if (known && model == kMonotonicReads) {
      highest = std::max(highest, value);
      lowest = std::min(lowest, value);
    }
  }
  if (falls) return !rises && (returned > std::min(with_own, lowest) || (all_kept && returned < with_all));
  return returned < std::max(with_own, highest) || (all_kept && returned > with_all);
}

}  // namespace

bool breaks_a_bound(const History& history, const Model& model, std::span<const OpId> operations, Budget* budget) {
  return std::ranges::any_of(operations, [&](OpId op) {
    stop_if_spent(budget);
    return history.kind(op) == Kind::read && read_breaks_a_bound(history, model, operations, op);
  });
}

}  // namespace clio::validate
