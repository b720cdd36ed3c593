#pragma once

#include <span>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/wording/phrases.hpp"

namespace clio {

/// The additions and reads of one counter, and the range of values that each read may return. Borrows its CertainOrder.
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
  /// Returns 1 if no addition is negative, -1 if there are negative additions but no positive ones, and 0 if both signs occur.
  [[nodiscard]] int direction() const { return lowered_.back() == 0 ? 1 : raised_.back() == 0 ? -1 : 0; }

  /// Returns the range of valid results. The read must include the additions that precede it, and may include concurrent additions.
  /// Cost: O(log n).
  [[nodiscard]] Range range(OpId read) const;
  /// Returns an earlier read that proves that `read` is stale, or kNoOp if none is found. For example, if an earlier read returned 5 and
  /// then 2 was added, `read` must return at least 7. The rule is mirrored for a counter that only decreases. Cost: O(log n).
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
  // Prefix sums over additions_.by_begin(): `raised_` sums the positive deltas, `lowered_` the negative ones, and `acknowledged_` those of
  // ok additions. The `_by_end_` variants are sums over additions_.by_end().
  std::vector<WideSum> raised_{0}, lowered_{0}, acknowledged_{0}, raised_by_end_{0}, lowered_by_end_{0};
  // For read_ahead_of(). Entry i is the best of the reads up to reads_.by_end()[i]; under session order, only that process's reads count.
  // In `highest_`, the best read has the highest result. In `most_ahead_`, it is the furthest above acknowledged_until(read).
  // Both comparisons are reversed for a counter that only decreases.
  std::vector<OpId> highest_, most_ahead_;
};

}  // namespace clio
