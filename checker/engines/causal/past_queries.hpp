#pragma once

// Answers many queries of the form "is a in the causal past of b?" in one walk, with vector clocks that have few entries.
//
// All queries are known before the walk. A lane therefore needs a clock entry only from the first of its events that a query asks about
// until the last such query, and lanes whose intervals are disjoint share an entry. An entry stores one more than the latest position in
// the past. The entry's earlier owners stored only smaller positions than any that is asked about, so it never has to be reset.
//
// Cost: O(events * width + candidates), where the width is the largest number of intervals that overlap.
// Tested by tests/checker/causal/many_sessions_test.cpp.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <queue>
#include <span>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/causal/clock_pool.hpp"
#include "checker/engines/causal/event_order.hpp"

namespace clio::causal {

/// Asks which of the candidates are in the past of the event at `position`.
struct PastQuery {
  Position position;
  std::uint32_t label;                   ///< for the caller's use
  std::span<const Position> candidates;  ///< all before `position`
};

/// Lifetime: borrows `order` and `queries`, which are sorted by position.
template <class Layout>
class PastQueries {
 public:
  PastQueries(const EventOrder<Layout>& order, std::span<const PastQuery> queries)
      : order_(&order), queries_(queries), intervals_(order.lane_count()) {
    for (const PastQuery& query : queries) {
      for (const Position candidate : query.candidates) {
        Interval& interval = interval_at(candidate);
        interval.first = std::min(interval.first, candidate);
        interval.last = query.position;
      }
    }
    assign_entries();
  }

  /// Calls found(label, event) for each candidate that is in the past, last candidate first. Returns false if the budget ended.
  [[nodiscard]] bool answer(Budget& budget, auto found) {
    if (queries_.empty()) return true;
    const std::span<const Event> events = order_->order().first(queries_.back().position + 1);
    std::vector<std::uint32_t> uses(order_->order().size());
    for (const Event e : events) order_->each_cause(e, [&](Event cause) { ++uses[cause]; });
    std::vector<ClockPool::Slot> slot(uses.size());
    ClockPool clocks(width_);
    Reservation reservation(budget);
    auto query = queries_.begin();
    for (Position position = 0; position < events.size(); ++position) {
      if (position % kPollEvery == 0) {
        reservation.set(clocks.bytes() + 8 * uses.size());
        if (budget.spent_now()) return false;
      }
      const Event e = events[position];
      slot[e] = clocks.take();
      Position* const clock = clocks.at(slot[e]);
      std::fill_n(clock, width_, 0);
      order_->each_cause(e, [&](Event cause) {
        std::transform(clock, clock + width_, clocks.at(slot[cause]), clock, [](Position a, Position b) { return std::max(a, b); });
        if (--uses[cause] == 0) clocks.give_back(slot[cause]);
      });
      for (; query != queries_.end() && query->position == position; ++query) {
        for (auto candidate = query->candidates.rbegin(); candidate != query->candidates.rend(); ++candidate) {
          if (*candidate < clock[interval_at(*candidate).entry]) found(query->label, events[*candidate]);
        }
      }
      const Interval& own = interval_at(position);
      if (own.first <= position && position < own.last) clock[own.entry] = position + 1;
      if (uses[e] == 0) clocks.give_back(slot[e]);
    }
    return true;
  }

  [[nodiscard]] std::size_t width() const { return width_; }

 private:
  static constexpr Position kNever = 0xffffffffU, kPollEvery = 64;

  struct Interval {
    Position first = kNever, last = 0;
    std::uint32_t entry = 0;
  };

  [[nodiscard]] Interval& interval_at(Position position) { return intervals_[order_->lane(order_->order()[position])]; }

  void assign_entries() {
    std::vector<Position> firsts;
    for (const Interval& interval : intervals_) {
      if (interval.first != kNever) firsts.push_back(interval.first);
    }
    std::ranges::sort(firsts);
    using Owner = std::pair<Position, std::uint32_t>;  // the end of an interval, and its entry
    std::priority_queue<Owner, std::vector<Owner>, std::greater<>> owners;
    for (const Position first : firsts) {
      Interval& interval = interval_at(first);
      if (owners.empty() || owners.top().first >= first) {
        interval.entry = static_cast<std::uint32_t>(width_++);
      } else {
        interval.entry = owners.top().second;
        owners.pop();
      }
      owners.emplace(interval.last, interval.entry);
    }
  }

  const EventOrder<Layout>* order_;
  std::span<const PastQuery> queries_;
  std::vector<Interval> intervals_;  // by lane
  std::size_t width_ = 0;
};

}  // namespace clio::causal
