#pragma once

#include <algorithm>
#include <compare>
#include <cstddef>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// When an operation begins or ends. Only moments of one lane say what came first.
struct Moment {
  std::size_t lane = 0;
  Time time = 0;
  std::size_t tie = 0;

  friend auto operator<=>(const Moment&, const Moment&) = default;
};

/// Which operations a model forces before which others, whatever their answers: by real time or by session order. The asynchronous models
/// keep only a part of real time. Borrows the history and the model.
class CertainOrder {
 public:
  CertainOrder(const History& history, const Model& model);

  [[nodiscard]] const History& history() const { return history_; }
  [[nodiscard]] bool before(OpId a, OpId b) const;
  [[nodiscard]] bool by_time() const { return model_.extends == Base::real_time; }
  /// Only operations of one lane are ordered. Real time has one lane; session order has one for each process.
  [[nodiscard]] std::size_t lane(OpId op) const { return by_time() ? 0 : index(history_.process(op)); }
  [[nodiscard]] Moment begin(OpId op) const;
  /// An operation that was not acknowledged never ends.
  [[nodiscard]] Moment end(OpId op) const;

 private:
  const History& history_;
  const Model& model_;
  std::vector<OpId> final_reads_;  // under eventual
};

/// Some operations, sorted so that those certainly before or after another one are found in O(log n). Failed operations are kept apart:
/// only failed() has them. Borrows the order.
class Timeline {
 public:
  /// Takes those of the operations that have the property.
  Timeline(const CertainOrder& order, std::span<const OpId> operations, const auto& property) : order_(&order) {
    for (const OpId op : operations) {
      if (property(op)) (order.history().status(op) == Status::fail ? failed_ : by_begin_).push_back(op);
    }
    sort();
  }

  [[nodiscard]] std::size_t size() const { return by_end_.size(); }
  [[nodiscard]] std::span<const OpId> by_begin() const { return by_begin_; }
  /// The acknowledged operations of a lane come first.
  [[nodiscard]] std::span<const OpId> by_end() const { return by_end_; }
  /// Sorted by begin.
  [[nodiscard]] std::span<const OpId> failed() const { return failed_; }

  /// The part of by_end() that is in the lane of `op`.
  [[nodiscard]] std::span<const OpId> in_lane_of(OpId op) const { return part_in(by_end_, order_->lane(op)); }
  /// The same part of by_begin().
  [[nodiscard]] std::span<const OpId> by_begin_in_lane_of(OpId op) const { return part_in(by_begin_, order_->lane(op)); }
  /// Those that end before the moment: a part of by_end().
  [[nodiscard]] std::span<const OpId> before(const Moment& moment) const;
  /// A part of by_end().
  [[nodiscard]] std::span<const OpId> before(OpId op) const;
  /// A part of by_begin().
  [[nodiscard]] std::span<const OpId> after(OpId op) const;
  /// How many may have taken effect before `op` did.
  [[nodiscard]] std::size_t not_after(OpId op) const { return size() - after(op).size(); }
  /// True if none can have taken effect between `a` and `b`. Precondition: `a` is before `b`.
  [[nodiscard]] bool none_between(OpId a, OpId b) const { return not_after(b) == before(a).size(); }

 private:
  void sort();
  [[nodiscard]] std::span<const OpId> part_in(std::span<const OpId> all, std::size_t lane) const;

  const CertainOrder* order_;
  std::vector<OpId> by_begin_, by_end_, failed_;
};

/// The last few of the operations. Of those that are sorted by end, these are the ones worth comparing with a later one.
[[nodiscard]] inline std::span<const OpId> last_few(std::span<const OpId> operations) {
  constexpr std::size_t kFew = 8;
  return operations.last(std::min(operations.size(), kFew));
}

}  // namespace clio
