#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/limits.hpp"

namespace clio {

/// What went into one queue or stack and what came out, by value. A put is an enqueue or a push; a take is a dequeue or a pop.
/// Each fault that it finds is certain, also with repeated values and timeouts. It does not find every fault.
/// Borrows its arguments. Throws LimitReached once the budget is spent.
class QueueLedger {
 public:
  struct Copies {
    Timeline puts;
    Timeline takes;  ///< acknowledged
  };
  /// A take that passed over a value.
  struct Skip {
    OpId take{};
    OpId skipped{};            ///< the put of the value that had to come out first
    OpId source = kNoOp;       ///< the put of the value that came out instead; kNoOp if the take found nothing
    std::size_t missing = 1;   ///< how many values had to be out by then and were not
    bool taken_later = false;  ///< later takes return the value, so no timed-out take can have removed it
  };

  /// The operations are of one key. O(n log n).
  QueueLedger(const CertainOrder& order, std::span<const OpId> operations, Budget& budget);

  /// The copies of the value of `op`. Precondition: a put or an acknowledged take of the ledger has that value.
  [[nodiscard]] const Copies& copies(OpId op) const { return values_.at(history_.value(op)); }
  [[nodiscard]] const Timeline& takes() const { return takes_; }
  [[nodiscard]] const Timeline& timed_out_takes() const { return timed_out_; }

  /// The first take at which its value has come out more often than it can have gone in; kNoOp if there is none.
  [[nodiscard]] OpId first_surplus() const;
  [[nodiscard]] OpId first_surplus(const Copies& copies) const;
  /// O(n log n) under real time; under session order that for each process that takes.
  [[nodiscard]] std::optional<Skip> first_skip() const;
  /// Values that were inside one after the other, without a gap, in the order of their puts. Empty unless all acknowledged puts form one
  /// such run, their values are distinct, and no take timed out. Precondition: the model keeps real time.
  [[nodiscard]] std::vector<OpId> unbroken_run() const;
  /// Whether a copy of the value never came out, although the takes went past it.
  [[nodiscard]] bool left_behind(OpId put) const;

 private:
  [[nodiscard]] std::optional<Skip> first_passed(std::span<const OpId> takes) const;
  [[nodiscard]] std::optional<Skip> covered(OpId pop, std::size_t depth_max) const;
  [[nodiscard]] OpId earliest_source(OpId take) const;
  [[nodiscard]] OpId latest_source(OpId pop, std::size_t depth_max) const;
  [[nodiscard]] bool taken_later(const Copies& copies, std::size_t missing, OpId take) const;
  [[nodiscard]] OpId uppermost(const Skip& skip) const;
  [[nodiscard]] OpId horizon(OpId take) const;

  const History& history_;
  const CertainOrder& order_;
  Budget& budget_;
  Timeline acknowledged_puts_, takes_, timed_out_;
  std::map<ValueId, Copies> values_;
};

}  // namespace clio
