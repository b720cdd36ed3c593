#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/explain/small.hpp"

namespace clio {

/// A point in the order that a model keeps. Real time has one lane; session order has a lane for each process. Only moments of one lane
/// say what came first.
struct Moment {
  std::size_t lane = 0;
  Time time = 0;
  std::size_t tie = 0;

  friend auto operator<=>(const Moment&, const Moment&) = default;
};

/// Some operations, sorted so that those certainly before or after a moment are found in O(log n). It agrees with certainly_before(): an
/// operation is before another if it ends earlier in the lane in which the other begins. Borrows the history.
class Timeline {
 public:
  Timeline(const History& history, const Model& model, std::vector<OpId> operations)
      : history_(&history), real_time_(model.extends == Base::real_time), by_begin_(operations), by_end_(std::move(operations)) {
    if (size() < 2) return;
    std::stable_sort(by_begin_.begin(), by_begin_.end(), [&](OpId a, OpId b) { return begin(a) < begin(b); });
    std::stable_sort(by_end_.begin(), by_end_.end(), [&](OpId a, OpId b) { return end(a) < end(b); });
  }

  [[nodiscard]] Moment begin(OpId op) const {
    const Time call = history_->timed() ? history_->call(op) : 0;
    return real_time_ ? Moment{.time = call} : Moment{index(history_->process(op)), call, index(op)};
  }
  /// An operation that was not acknowledged never ends.
  [[nodiscard]] Moment end(OpId op) const {
    if (real_time_) return {.time = settled(*history_, op)};
    return history_->status(op) == Status::ok ? begin(op) : Moment{index(history_->process(op)), kNever, history_->size()};
  }

  [[nodiscard]] std::size_t size() const { return by_end_.size(); }
  [[nodiscard]] std::span<const OpId> by_begin() const { return by_begin_; }
  [[nodiscard]] std::span<const OpId> by_end() const { return by_end_; }

  /// The operations of a lane: a part of by_end().
  [[nodiscard]] std::span<const OpId> in_lane(std::size_t lane) const { return lane_of(by_end_, lane); }
  /// The same as a part of by_begin().
  [[nodiscard]] std::span<const OpId> by_begin_in_lane(std::size_t lane) const { return lane_of(by_begin_, lane); }
  /// Those that end before the moment: a part of by_end().
  [[nodiscard]] std::span<const OpId> before(const Moment& moment) const {
    const std::span<const OpId> lane = in_lane(moment.lane);
    return lane.first(leading(lane, [&](OpId op) { return end(op) < moment; }));
  }
  /// Those that begin after the moment: a part of by_begin().
  [[nodiscard]] std::span<const OpId> after(const Moment& moment) const {
    const std::span<const OpId> lane = by_begin_in_lane(moment.lane);
    return lane.subspan(leading(lane, [&](OpId op) { return begin(op) <= moment; }));
  }
  [[nodiscard]] std::span<const OpId> before(OpId op) const { return before(begin(op)); }
  [[nodiscard]] std::span<const OpId> after(OpId op) const { return after(end(op)); }
  /// How many may have taken effect before the operation did.
  [[nodiscard]] std::size_t not_after(OpId op) const { return size() - after(op).size(); }

 private:
  static std::size_t leading(std::span<const OpId> operations, auto property) {
    return static_cast<std::size_t>(std::partition_point(operations.begin(), operations.end(), property) - operations.begin());
  }
  [[nodiscard]] std::span<const OpId> lane_of(std::span<const OpId> all, std::size_t lane) const {
    if (real_time_) return all;
    const std::span<const OpId> rest = all.subspan(leading(all, [&](OpId op) { return index(history_->process(op)) < lane; }));
    return rest.first(leading(rest, [&](OpId op) { return index(history_->process(op)) == lane; }));
  }

  const History* history_;
  bool real_time_;
  std::vector<OpId> by_begin_, by_end_;
};

}  // namespace clio
