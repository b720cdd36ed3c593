// The readers reject a history that shows a restart (adapters/versions/restarted_versions.cpp). This file answers the opposite question:
// whether a restart can be ruled out.
//
// Tested by tests/checker/evidence/real_versions_test.cpp and tests/oracle/no_op_updates_test.cpp.
#include "checker/assumptions/restarts.hpp"

#include <algorithm>
#include <ranges>

#include "checker/history/parts.hpp"
#include "checker/history/versions.hpp"
#include "checker/objects/small.hpp"

namespace clio::versions {
namespace {

struct KeyLives {
  std::vector<OpId> puts, deletes;
  std::int64_t highest = 0;
};

bool may_delete(const History& history, OpId op) {
  return history.status(op) != Status::fail && is_update(history, op) && history.value(op) == kNull;
}

bool may_count_and_restart(const History& history, const KeyLives& key) {
  const auto may_be_first = [&](OpId put) {
    return of_update(history, put).value_or(1) <= 1 || history.length_of(history.transaction(put)) > 1;
  };
  if (key.deletes.empty()) return false;
  const int counts_before = history.initial(history.key(key.deletes.front())) == kNull ? 0 : 1;
  if (counts_before + std::count_if(key.puts.begin(), key.puts.end(), may_be_first) < 2) return false;
  const auto is_older = [&](OpId a, OpId b) { return of_update(history, a) < of_update(history, b); };
  const OpId newest = *std::ranges::max_element(key.puts, is_older);
  const auto precedes_newest = [&](OpId op) { return history.status(op) == Status::ok && surely_precedes(history, op, newest); };
  const auto deleted = std::ranges::find_if(std::views::reverse(key.deletes), precedes_newest);
  if (deleted == key.deletes.rend()) return true;
  return of_update(history, newest) <=
         std::count_if(key.puts.begin(), key.puts.end(), [&](OpId put) { return !surely_precedes(history, put, *deleted); });
}

}  // namespace

bool surely_precedes(const History& history, OpId a, OpId b) {
  return in_real_time_order(history, a, b) || in_session_order(history, a, b);
}

std::vector<bool> keys_that_may_restart(const History& history) {
  std::vector<KeyLives> keys(history.key_count());
  bool counts_writes = history.header().version_texts.texts == nullptr;  // timestamps do not
  for (const OpId op : all_operations(history)) {
    if (history.status(op) == Status::fail) continue;
    KeyLives& key = keys[index(history.key(op))];
    if (history.status(op) == Status::ok) key.highest = std::max(key.highest, history.version(op).value_or(0));
    if (history.kind(op) == Kind::read && history.value(op) == kNull && of_read(history, op) > 0) counts_writes = false;
    if (is_update(history, op)) (may_delete(history, op) ? key.deletes : key.puts).push_back(op);
  }
  for (std::size_t k = 0; k < keys.size(); ++k) {
    if (history.initial(id_at<KeyId>(k)) == kNull && keys[k].highest > std::ssize(keys[k].puts)) counts_writes = false;
  }
  std::vector<bool> may_restart(keys.size());
  for (std::size_t k = 0; k < keys.size() && counts_writes; ++k) may_restart[k] = may_count_and_restart(history, keys[k]);
  return may_restart;
}

OpId first_after_restart(const History& history, const std::vector<bool>& may_restart, std::span<const OpId> operations) {
  std::vector<OpId> deletes = all_operations(history);
  std::erase_if(deletes, [&](OpId op) { return !may_restart[index(history.key(op))] || !may_delete(history, op); });
  const auto found = std::ranges::find_if(operations, [&](OpId op) {
    const auto may_precede = [&](OpId other) { return history.key(other) == history.key(op) && !surely_precedes(history, op, other); };
    return may_restart[index(history.key(op))] && history.version(op) && std::ranges::any_of(deletes, may_precede);
  });
  return found == operations.end() ? kNoOp : *found;
}

}  // namespace clio::versions
