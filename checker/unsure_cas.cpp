// A counterexample violates its model on its own. So the violation stands if it has no such compare-and-set, if it has no other write of
// that transaction, or if one of its reads can have got its value only from the compare-and-set.
// Tested by tests/transactional/unsure_cas_test.cpp.
#include "checker/unsure_cas.hpp"

#include <algorithm>
#include <span>

#include "checker/history/updates.hpp"

namespace clio {
namespace {

bool has_surely_written(const History& history, std::span<const OpId> operations, OpId cas) {
  if (history.value(cas) == history.initial(history.key(cas))) return false;
  bool is_read = false;
  for (const OpId op : operations) {
    if (op == cas || history.key(op) != history.key(cas) || history.value(op) != history.value(cas)) continue;
    if (tries_to_update(history, op)) return false;
    is_read = is_read || (history.kind(op) == Kind::read && history.status(op) == Status::ok);
  }
  return is_read;
}

}  // namespace

void doubt_unsure_cas(const History& history, Verdict& verdict) {
  if (!history.transactional() || !verdict.counterexample) return;
  const std::span<const OpId> operations = verdict.counterexample->operations;
  const auto is_unsure = [&](OpId cas) {
    if (history.kind(cas) != Kind::cas || history.status(cas) != Status::unknown) return false;
    const auto writes_beside_it = [&](OpId op) {
      return op != cas && history.transaction(op) == history.transaction(cas) && tries_to_update(history, op);
    };
    return std::any_of(operations.begin(), operations.end(), writes_beside_it) && !has_surely_written(history, operations, cas);
  };
  if (std::none_of(operations.begin(), operations.end(), is_unsure)) return;
  verdict = {.model = verdict.model,
             .reason =
                 "it is violated if a compare-and-set has written whose transaction timed out; record that as a write if it has, "
                 "and leave it out if it has not",
             .spent = verdict.spent};
}

}  // namespace clio
