#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "checker/explain/objects/certain_order.hpp"
#include "checker/limits.hpp"

namespace clio {

/// Tracks the puts and takes of each value in one queue or stack. A *put* is an enqueue or a push; a *take* is a dequeue or a pop. This
/// class may miss anomalies, but it reports no false ones, even if values repeat or operations time out.
/// Borrows its arguments. Throws LimitReached if the budget runs out.
class QueueLedger {
 public:
  struct Copies {
    Timeline puts;
    Timeline takes;  ///< only the acknowledged takes
  };
  /// A dequeue or pop that skipped the value that it should have returned.
  struct Skip {
    OpId take{};
    OpId skipped{};            ///< the put of the value that the take should have returned
    OpId source = kNoOp;       ///< the put of the value that it returned instead; kNoOp if the take returned no value
    std::size_t missing = 1;   ///< the number of values that should already have been taken, but were not
    bool taken_later = false;  ///< true if a later take returns the skipped value, which proves that it was still present
  };

  /// The operations must be on one key. Cost: O(n log n).
  QueueLedger(const CertainOrder& order, std::span<const OpId> operations, Budget& budget);

  /// Returns all puts and takes of the value of `op`. Precondition: the ledger has a put or an acknowledged take of that value.
  [[nodiscard]] const Copies& copies(OpId op) const { return values_.at(history_.value(op)); }
  [[nodiscard]] const Timeline& takes() const { return takes_; }
  [[nodiscard]] const Timeline& timed_out_takes() const { return timed_out_; }

  /// Returns the first take that brings the number of takes of its value above the number of puts that may have happened by then, or kNoOp.
  [[nodiscard]] OpId first_surplus() const;
  [[nodiscard]] OpId first_surplus(const Copies& copies) const;
  /// Returns the first take that skipped a value, or nullopt.
  /// Cost: O(n log n) under real time. Under session order, O(n log n) for each process that takes values.
  [[nodiscard]] std::optional<Skip> first_skip() const;
  /// Tries to prove that the queue or stack was never empty between the first put and the last. The proof is the list of acknowledged puts,
  /// in order of return: each put after the first returned while an earlier value was still present. Returns an empty vector if there is no
  /// such proof. It also gives up if a value repeats or a take timed out. Precondition: order.by_time().
  [[nodiscard]] std::vector<OpId> unbroken_run() const;
  /// True if a copy of the value of `put` was never taken, although it should have been. The evidence is either a later take that found the
  /// container empty, or a dequeue that returned a value that was enqueued later.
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
