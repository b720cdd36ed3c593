#pragma once

#include <span>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/explain/phrases.hpp"

namespace clio {

/// The additions and reads of one counter, and the range of values that each read may return. Borrows the order.
class CounterLedger {
 public:
  struct Range {
    WideSum low = 0, high = 0;

    [[nodiscard]] bool holds(WideSum sum) const { return low <= sum && sum <= high; }
  };

  /// `operations` are the operations of one key, and must not be empty. Cost: O(n log n).
  CounterLedger(const CertainOrder& order, std::span<const OpId> operations);

  [[nodiscard]] const Timeline& additions() const { return additions_; }
  [[nodiscard]] const Timeline& reads() const { return reads_; }
  [[nodiscard]] WideSum start() const { return start_; }
  /// The delta of an addition, or the result of a read.
  [[nodiscard]] WideSum number(OpId op) const;
  /// Returns 1 if the counter never decreases, -1 if it only decreases, and 0 if it has both positive and negative additions.
  [[nodiscard]] int direction() const { return lowered_.back() == 0 ? 1 : raised_.back() == 0 ? -1 : 0; }

  /// Returns the range of valid results. The read must include the additions that precede it, and may include concurrent additions.
  /// Cost: O(log n).
  [[nodiscard]] Range range(OpId read) const;
  /// Returns an earlier read that proves that `read` is stale: the earlier result plus the additions between the two reads is higher than
  /// the result of `read` (or lower, if the counter only decreases). Returns kNoOp if no such read is found. O(log n).
  [[nodiscard]] OpId read_ahead_of(OpId read) const;
  /// Returns the acknowledged additions that came after the read `earlier` and before the read `later`. O(n).
  [[nodiscard]] std::vector<OpId> between(OpId earlier, OpId later) const;

 private:
  [[nodiscard]] WideSum sum_before(OpId op) const;
  [[nodiscard]] WideSum sum_not_after(const std::vector<WideSum>& sums, OpId op) const;
  [[nodiscard]] WideSum acknowledged_until(OpId op) const;

  const History& history_;
  const CertainOrder& order_;
  Timeline additions_, reads_;
  WideSum start_ = 0;
  // Prefix sums of the additions. The first three vectors are in by_begin() order, and the other two in by_end() order. The `lowered`
  // vectors sum only the negative deltas.
  std::vector<WideSum> raised_{0}, lowered_{0}, acknowledged_{0}, raised_by_end_{0}, lowered_by_end_{0};
  // Entry i describes the reads up to reads_.by_end()[i] that are in the same lane. `highest_` is the read with the highest sum, and
  // `most_ahead_` is the read that was furthest ahead of the acknowledged additions.
  std::vector<OpId> highest_, most_ahead_;
};

}  // namespace clio
