// Terry's monotonic writes and writes follow reads also order the writes. In every list, an append stands after the earlier appends of its
// process, or after what its process had read before it.
//
// One list is checked by one walk over the sessions on its key. That also settles each list that has some of the same elements in the same
// order, so the reads of a process are taken from the last to the first.
//
// Tested by tests/oracle/plain_lists_test.cpp.

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/engines/transactional/growing_sets.hpp"

namespace clio::transactional {
namespace {

class AppendOrders {
 public:
  AppendOrders(const GrowingSets& lists, Visibility sees)
      : lists_(lists), relations_(lists.relations()), history_(relations_.history()), sees_(sees), place_(history_.size()) {}

  std::vector<OpId> misplaced_on(KeyId key, Budget& budget) {
    std::vector<OpId> operations(relations_.on_key(key).begin(), relations_.on_key(key).end());
    const auto in_sessions = [&](OpId op) { return std::pair(history_.process(op), relations_.position(op)); };
    std::ranges::sort(operations, [&](OpId a, OpId b) { return in_sessions(a) < in_sessions(b); });
    for (auto read = operations.rbegin(); read != operations.rend() && !budget.spent(); ++read) {
      if (lists_.adds(*read) || !take(lists_.shown_in_order(*read))) continue;
      if (std::vector<OpId> found = misplaced_in_list(operations, *read); !found.empty()) return found;
    }
    return {};
  }

 private:
  /// Makes it the list at hand, unless that has its elements in this order already.
  bool take(std::vector<OpId> list) {
    std::uint32_t last = 0;
    if (std::ranges::all_of(list, [&](OpId append) { return std::exchange(last, place(append)) < place(append); })) return false;
    for (const OpId append : list_) place_[index(append)] = 0;
    list_ = std::move(list);
    for (std::uint32_t i = 0; i < list_.size(); ++i) place_[index(list_[i])] = i + 1;
    return true;
  }

  [[nodiscard]] std::uint32_t place(OpId append) const { return append == kNoOp ? 0 : place_[index(append)]; }

  [[nodiscard]] std::vector<OpId> misplaced_in_list(std::span<const OpId> operations, OpId read) const {
    OpId furthest = kNoOp, through = kNoOp;  // of what the session's next append has to follow, and the operation that says so
    for (const OpId& op : operations) {
      if (through != kNoOp && history_.process(through) != history_.process(op)) furthest = through = kNoOp;
      if (place(op) != 0 && place(op) < place(furthest)) return {read, op, through};
      if (relations_.optional(op)) continue;
      for (const OpId append : sees_ == Visibility::session_then_read ? std::span(&op, 1) : lists_.newly_shown(op)) {
        if (place(append) > place(furthest)) furthest = append, through = op;
      }
    }
    return {};
  }

  const GrowingSets& lists_;
  const BaseRelations& relations_;
  const History& history_;
  Visibility sees_;
  std::vector<OpId> list_;
  std::vector<std::uint32_t> place_;  // by operation: in list_, from 1; 0 if it is not there
};

}  // namespace

std::vector<OpId> misplaced_append(const GrowingSets& lists, Visibility sees, Budget& budget) {
  AppendOrders orders(lists, sees);
  for (std::size_t k = 0; k < lists.relations().history().key_count(); ++k) {
    if (std::vector<OpId> found = orders.misplaced_on(id_at<KeyId>(k), budget); !found.empty()) return found;
  }
  return {};
}

}  // namespace clio::transactional
