#pragma once

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <span>
#include <utility>
#include <vector>

#include "checker/engines/causal/events.hpp"
#include "checker/engines/linearizable/time_order.hpp"

namespace clio::causal {

/// An index into an EventOrder.
using Position = std::uint32_t;

/// A topological order of session order, reads-from, the version orders and any further edges. It stays close to the order of the calls,
/// so few writes lie between a read and its source, and the events of a short session lie close together.
///
/// `Layout` is Events or Transactions. Cost: O(events + edges) for each sort(). Lifetime: borrows `events`.
template <class Layout>
class EventOrder {
 public:
  explicit EventOrder(const Layout& events)
      : events_(&events),
        lane_(events.size()),
        position_(events.size()),
        first_edge_(events.size(), kNoEdge),
        writes_begin_(events.key_count() + 1),
        writes_end_(events.read_slots()) {
    for (Event e = 0; e < events.size(); ++e) {
      lane_[e] = events.is_side(e) ? events.session_count() + (e - events.first_side()) : events.session_of(e);
      events.each_write(e, [&](std::uint32_t key, std::uint32_t) { ++writes_begin_[key + 1]; });
    }
    std::partial_sum(writes_begin_.begin(), writes_begin_.end(), writes_begin_.begin());
    writes_.resize(writes_begin_.back());
    if constexpr (Layout::kHasVersions) events.each_version([&](Event earlier, Event later, std::uint32_t) { require(earlier, later); });
    order_by_call();
  }
  [[nodiscard]] static std::size_t bytes(const Layout& events) {
    return 48 * events.size() + 4 * (events.read_slots() + events.slot_count()) + 8 * events.key_count();
  }

  /// Adds an edge for the next sort().
  void require(Event earlier, Event later) {
    edges_.push_back({earlier, std::exchange(first_edge_[later], static_cast<std::uint32_t>(edges_.size()))});
  }

  /// Keeps the previous order, except that each event pulls its missing predecessors in front of itself. Returns false if there is a
  /// cycle. The order and its positions are valid only after this has returned true.
  [[nodiscard]] bool sort() {
    const std::vector<Event> previous = std::exchange(order_, {});
    order_.reserve(previous.size());
    std::ranges::fill(position_, kUnvisited);
    next_write_ = writes_begin_;
    return std::all_of(previous.begin(), previous.end(), [&](Event e) { return place_with_predecessors(e); });
  }

  [[nodiscard]] const Layout& events() const { return *events_; }
  [[nodiscard]] std::span<const Event> order() const { return order_; }
  [[nodiscard]] const Position& position(Event e) const { return position_[e]; }
  /// A lane is a session without its side events, or a single side event. Sessions keep their numbers.
  [[nodiscard]] std::uint32_t lane(Event e) const { return lane_[e]; }
  [[nodiscard]] std::size_t lane_count() const { return events_->session_count() + (events_->size() - events_->first_side()); }

  /// Visits the direct predecessors in session order and reads-from.
  void each_cause(Event e, auto visit) const {
    if (!events_->is_side(e)) {
      if (e != events_->begin(lane_[e])) visit(e - 1);
    } else if (events_->before_side(e) != kNoEvent) {
      visit(events_->before_side(e));
    }
    events_->each_read(e, [&](std::uint32_t, Event source) {
      if (source != kFromInitial) visit(source);
    });
  }

  /// The positions of the writes of the read's key that follow its source, ascending. The source may be kFromInitial.
  [[nodiscard]] std::span<const Position> later_writes(std::uint32_t read, Event source) const {
    return writes_after(read, source, writes_begin_[events_->read_key(read) + 1]);
  }
  /// Those of later_writes() that precede the read. The read is *stale* in this order if there are any.
  [[nodiscard]] std::span<const Position> missed_writes(std::uint32_t read, Event source) const {
    return writes_after(read, source, writes_end_[read]);
  }

 private:
  static constexpr std::uint32_t kNoEdge = 0xffffffffU;
  static constexpr Position kUnvisited = 0xffffffffU, kOnPath = kUnvisited - 1;

  struct Edge {
    Event earlier;
    std::uint32_t next;  // the next edge into the same event
  };

  void order_by_call() {
    const History& history = events_->history();
    std::vector<linearizable::AtTime> calls, scratch;
    calls.reserve(events_->size());
    for (std::size_t i = 0; i < events_->arrival_count(); ++i) {
      const Event e = events_->arrival(i);
      if (e != kNoEvent) calls.push_back({history.timed() ? history.call(events_->op(e)) : 0, e});
    }
    linearizable::sort_by_time(calls, scratch);
    for (const linearizable::AtTime& call : calls) order_.push_back(call.what);
  }

  /// A depth-first search. An event stays on the stack until its predecessors are placed.
  bool place_with_predecessors(Event root) {
    bool cyclic = false;
    const auto push = [&](Event e) {
      if (position_[e] == kOnPath) cyclic = true;
      if (position_[e] == kUnvisited) stack_.push_back(e);
    };
    push(root);
    while (!stack_.empty() && !cyclic) {
      const Event e = stack_.back();
      if (position_[e] == kUnvisited) {
        position_[e] = kOnPath;
        each_cause(e, push);
        for (std::uint32_t edge = first_edge_[e]; edge != kNoEdge; edge = edges_[edge].next) push(edges_[edge].earlier);
        continue;
      }
      stack_.pop_back();
      if (position_[e] == kOnPath) place(e);
    }
    return !cyclic;
  }

  void place(Event e) {
    position_[e] = static_cast<Position>(order_.size());
    order_.push_back(e);
    events_->each_read(e, [&](std::uint32_t read, Event) { writes_end_[read] = next_write_[events_->read_key(read)]; });
    events_->each_write(e, [&](std::uint32_t key, std::uint32_t) { writes_[next_write_[key]++] = position_[e]; });
  }

  [[nodiscard]] std::span<const Position> writes_after(std::uint32_t read, Event source, std::uint32_t end) const {
    const Position* const first = writes_.data() + writes_begin_[events_->read_key(read)];
    const Position* const last = writes_.data() + end;
    if (source == kFromInitial || first == last) return {first, last};
    if (last[-1] == position_[source]) return {};
    return {std::upper_bound(first, last, position_[source]), last};
  }

  const Layout* events_;
  std::vector<Event> order_, stack_;
  std::vector<std::uint32_t> lane_;        // by event
  std::vector<Position> position_;         // by event
  std::vector<std::uint32_t> first_edge_;  // by the later event
  std::vector<Edge> edges_;
  std::vector<Position> writes_;                          // key by key, ascending
  std::vector<std::uint32_t> writes_begin_, next_write_;  // by key, into writes_
  std::vector<std::uint32_t> writes_end_;                 // by read: the end of the key's writes that precede it
};

}  // namespace clio::causal
