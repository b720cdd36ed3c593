// A counterexample violates its model on its own. So the violation stands if it has no such compare-and-set, if it has no other write of
// that transaction, or if one of its reads can have got its value only from the compare-and-set.
// But if a compare-and-set failed, the write before it in its transaction is one more source, which the counterexample need not hold.
// Tested by tests/checker/transactional/unsure_cas_test.cpp.
#include "checker/assumptions/unsure_cas.hpp"

#include <algorithm>
#include <span>

#include "checker/history/scan.hpp"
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

/// Whether the operation's answer may come from the write. For a scan, any write in its range counts.
bool may_read_from(const History& history, OpId op, OpId write) {
  if (history.status(op) != Status::ok) return false;
  if (history.kind(op) == Kind::scan) {
    const Scan scan(history, op);
    const Value& key = history.key_name(history.key(write));
    return !scan.starts_after(key) && !scan.ends_before(key);
  }
  if (history.key(op) != history.key(write)) return false;
  if (history.kind(op) == Kind::cas) return (history.expected(op) == history.value(write)) == history.success(op);
  return history.kind(op) == Kind::read && history.value(op) == history.value(write);
}

/// Whether one of the operations may have read an earlier write of the timed-out transaction, on which the compare-and-set fails.
bool may_hide_a_source(const History& history, std::span<const OpId> operations, OpId cas) {
  for (std::size_t i = index(history.first_of(history.transaction(cas))); i < index(cas); ++i) {
    const OpId write = id_at<OpId>(i);
    if (!tries_to_update(history, write) || history.key(write) != history.key(cas) || history.value(write) == history.expected(cas))
      continue;
    if (std::ranges::any_of(operations, [&](OpId op) { return may_read_from(history, op, write); })) return true;
  }
  return false;
}

bool is_timed_out_cas(const History& history, OpId op) { return history.kind(op) == Kind::cas && history.status(op) == Status::unknown; }

bool has_hidden_source(const History& history, std::span<const OpId> operations) {
  for (std::size_t i = 0; i < history.columns().expected.size(); ++i) {  // that column is empty without compare-and-sets
    if (is_timed_out_cas(history, id_at<OpId>(i)) && may_hide_a_source(history, operations, id_at<OpId>(i))) return true;
  }
  return false;
}

}  // namespace

std::optional<Alternative> with_failed_cas(const History& history, const Verdict& violation) {
  const std::span<const OpId> operations = violation.counterexample->operations;
  const auto is_unsure = [&](OpId cas) {
    if (!is_timed_out_cas(history, cas)) return false;
    const auto writes_beside_it = [&](OpId op) {
      return op != cas && history.transaction(op) == history.transaction(cas) && tries_to_update(history, op);
    };
    return std::ranges::any_of(operations, writes_beside_it) && !has_surely_written(history, operations, cas);
  };
  if (std::ranges::none_of(operations, is_unsure) && !has_hidden_source(history, operations)) return std::nullopt;
  return Alternative{
      .doubt =
          "a timed-out transaction contains a compare-and-set, and the model is violated if that operation succeeded. If you know "
          "the outcome, record a successful compare-and-set as a write, or omit a failed one"};
}

}  // namespace clio
