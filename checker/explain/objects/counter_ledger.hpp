#pragma once

#include <span>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/explain/phrases.hpp"

namespace clio {

/// The additions and reads of one counter, and the range that each read may show. Borrows the order.
class CounterLedger {
 public:
  struct Range {
    WideSum low = 0, high = 0;

    [[nodiscard]] bool holds(WideSum sum) const { return low <= sum && sum <= high; }
  };

  /// `operations`: all of one key, at least one. O(n log n).
  CounterLedger(const CertainOrder& order, std::span<const OpId> operations);

  [[nodiscard]] const Timeline& additions() const { return additions_; }
  [[nodiscard]] const Timeline& reads() const { return reads_; }
  [[nodiscard]] WideSum start() const { return start_; }
  /// What an addition adds, or what a read returned.
  [[nodiscard]] WideSum number(OpId op) const;
  /// 1 if no addition lowers the counter, otherwise -1 if none raises it, otherwise 0.
  [[nodiscard]] int direction() const { return lowered_.back() == 0 ? 1 : raised_.back() == 0 ? -1 : 0; }

  /// All additions that came before the read count; those that may have come before it may count. O(log n).
  [[nodiscard]] Range range(OpId read) const;
  /// An earlier read that has seen more than this one, counting the additions between the two; kNoOp if none is found. O(log n).
  [[nodiscard]] OpId read_ahead_of(OpId read) const;
  /// The acknowledged additions that came after the one read and before the other. O(n).
  [[nodiscard]] std::vector<OpId> between(OpId earlier, OpId later) const;

 private:
  [[nodiscard]] WideSum sum_before(OpId op) const;
  [[nodiscard]] WideSum sum_not_after(const std::vector<WideSum>& sums, OpId op) const;
  [[nodiscard]] WideSum acknowledged_until(OpId op) const;

  const History& history_;
  const CertainOrder& order_;
  Timeline additions_, reads_;
  WideSum start_ = 0;
  // Sums of the first i additions. The first three follow by_begin(), the others by_end(). `lowered` sums only negative ones.
  std::vector<WideSum> raised_{0}, lowered_{0}, acknowledged_{0}, raised_by_end_{0}, lowered_by_end_{0};
  // For each position in reads_.by_end(), two reads of its lane up to there: the one with the highest sum, and the one that was furthest
  // ahead of the acknowledged additions.
  std::vector<OpId> highest_, most_ahead_;
};

}  // namespace clio
