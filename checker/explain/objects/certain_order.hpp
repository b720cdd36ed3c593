#pragma once

#include <algorithm>
#include <compare>
#include <cstddef>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// The beginning or end of an operation. Comparing two moments is meaningful only if they are in the same *lane*. Real time has a single
/// lane; session order has one lane for each process.
struct Moment {
  std::size_t lane = 0;
  Time time = 0;
  std::size_t tie = 0;

  friend auto operator<=>(const Moment&, const Moment&) = default;
};

/// The order that a model imposes on operations regardless of their results, through real time or session order. The models `regular`,
/// `bounded-staleness` and `eventual` preserve only part of the real-time order. Borrows the history and the model.
class CertainOrder {
 public:
  CertainOrder(const History& history, const Model& model);

  [[nodiscard]] const History& history() const { return history_; }
  [[nodiscard]] bool before(OpId a, OpId b) const;
  [[nodiscard]] bool by_time() const { return model_.extends == Base::real_time; }
  /// Returns the lane of `op` (see Moment). Operations in different lanes are never ordered.
  [[nodiscard]] std::size_t lane(OpId op) const { return by_time() ? 0 : index(history_.process(op)); }
  [[nodiscard]] Moment begin(OpId op) const;
  /// Returns the moment at which `op` ends. If `op` was not acknowledged, that moment is later than all others in its lane.
  [[nodiscard]] Moment end(OpId op) const;

 private:
  const History& history_;
  const Model& model_;
  std::vector<OpId> final_reads_;  // used only for the model `eventual`
};

/// A sorted set of operations. It takes O(log n) to find the members that certainly precede or follow a given operation. Failed operations
/// are stored separately, and only failed() returns them. Borrows the order.
class Timeline {
 public:
  /// Keeps the operations for which `property` is true.
  Timeline(const CertainOrder& order, std::span<const OpId> operations, const auto& property) : order_(&order) {
    for (const OpId op : operations) {
      if (property(op)) (order.history().status(op) == Status::fail ? failed_ : by_begin_).push_back(op);
    }
    sort();
  }

  [[nodiscard]] std::size_t size() const { return by_end_.size(); }
  [[nodiscard]] std::span<const OpId> by_begin() const { return by_begin_; }
  /// Sorted by lane and then by end. Unacknowledged operations never end, so they come last in their lane.
  [[nodiscard]] std::span<const OpId> by_end() const { return by_end_; }
  /// The failed operations, sorted by their beginning.
  [[nodiscard]] std::span<const OpId> failed() const { return failed_; }

  /// The part of by_end() that is in the lane of `op`.
  [[nodiscard]] std::span<const OpId> in_lane_of(OpId op) const { return part_in(by_end_, order_->lane(op)); }
  [[nodiscard]] std::span<const OpId> by_begin_in_lane_of(OpId op) const { return part_in(by_begin_, order_->lane(op)); }
  /// The operations that end before `moment`, as a part of by_end().
  [[nodiscard]] std::span<const OpId> before(const Moment& moment) const;
  /// The operations that certainly precede `op`, as a part of by_end().
  [[nodiscard]] std::span<const OpId> before(OpId op) const;
  /// The operations that certainly follow `op`, as a part of by_begin().
  [[nodiscard]] std::span<const OpId> after(OpId op) const;
  /// The number of operations that may have taken effect before `op`.
  [[nodiscard]] std::size_t not_after(OpId op) const { return size() - after(op).size(); }
  /// True if none of the operations can have taken effect between `a` and `b`. Precondition: `a` is before `b`.
  [[nodiscard]] bool none_between(OpId a, OpId b) const { return not_after(b) == before(a).size(); }

 private:
  void sort();
  [[nodiscard]] std::span<const OpId> part_in(std::span<const OpId> all, std::size_t lane) const;

  const CertainOrder* order_;
  std::vector<OpId> by_begin_, by_end_, failed_;
};

/// Returns the last 8 operations, or all of them if there are fewer. Callers use it to compare a read with only its nearest predecessors,
/// which bounds the cost.
[[nodiscard]] inline std::span<const OpId> last_few(std::span<const OpId> operations) {
  constexpr std::size_t kFew = 8;
  return operations.last(std::min(operations.size(), kFew));
}

}  // namespace clio
