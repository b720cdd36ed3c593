#pragma once

// Causal convergence without a clock entry for each session.
//
// An order of the events is a witness unless some read has a write in its causal past that lies between the read's source and the read.
// Such a write must precede the source in every witness: it is a conflict edge (Bouajjani et al., POPL 2017). Each round finds the conflict
// edges that the current order breaks, and sorts again with them. The rounds end with a witness, or with a cycle of conflict edges.
//
// A round looks only at the writes that stale reads missed, so its clocks need entries only for the sessions that are alive together
// (past_queries.hpp). Histories of real stores need few rounds. The method gives up once it has cost as much as full clocks would.
//
// Tested by tests/checker/causal/many_sessions_test.cpp and tests/checker/transactional/large_histories_test.cpp.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "checker/engines/causal/conflict_edges.hpp"
#include "checker/engines/causal/event_order.hpp"
#include "checker/engines/causal/past_queries.hpp"

namespace clio::causal {

enum class Repair : std::uint8_t {
  witness,       ///< the order is a witness
  broken_edges,  ///< the order breaks some of edges(); only round() returns this
  refuted,       ///< edges() close a cycle, or one of them belongs to a read of the initial value
  too_costly,
  spent,
};

/// Lifetime: borrows `events` and `budget`.
template <class Layout>
class OrderRepair {
 public:
  OrderRepair(const Layout& events, Budget& budget)
      : events_(&events),
        budget_(&budget),
        reservation_(budget),
        order_(events),
        own_write_(events.read_slots(), kNoEvent),
        recent_(order_.lane_count(), {kNoEvent, kNoEvent}),
        steps_max_(events.size() * (events.session_count() + 8 * kStepsOfEvent)) {
    std::vector<Event> last_write(events.key_count(), kNoEvent);
    for (Event e = 0; e < events.first_side(); ++e) {
      events.each_read(e, [&](std::uint32_t read, Event) {
        const Event write = last_write[events.read_key(read)];
        if (write >= events.begin(order_.lane(e))) own_write_[read] = write;
      });
      events.each_write(e, [&](std::uint32_t key, std::uint32_t) { last_write[key] = e; });
    }
  }
  [[nodiscard]] static std::size_t bytes(const Layout& events) { return EventOrder<Layout>::bytes(events) + 4 * events.read_slots(); }

  [[nodiscard]] Repair run() {
    Repair outcome = round();
    while (outcome == Repair::broken_edges) outcome = round();
    return outcome;
  }

  /// Sorts with the edges so far, and adds those that the new order breaks.
  [[nodiscard]] Repair round() {
    if (!order_.sort()) return Repair::refuted;
    const std::size_t known = edges_.size();
    const std::vector<PastQuery> queries = stale_reads();
    if (steps_ > steps_max_) return Repair::too_costly;
    const Reservation reservation(*budget_, sizeof(PastQuery) * queries.capacity());
    PastQueries<Layout> pasts(order_, queries);
    steps_ += events_->size() * (kStepsOfEvent + pasts.width() / 4);
    if (!pasts.answer(*budget_, [&](std::uint32_t read, Event write) { add_edge(write, read); })) return Repair::spent;
    for (std::size_t i = known; i < edges_.size(); ++i) {
      const Event source = events_->read_source(edges_[i].read);
      if (source == kFromInitial) return Repair::refuted;
      order_.require(edges_[i].earlier, source);
    }
    return edges_.size() == known ? Repair::witness : Repair::broken_edges;
  }

  [[nodiscard]] const EventOrder<Layout>& order() const { return order_; }
  [[nodiscard]] const std::vector<ConflictEdge>& edges() const { return edges_; }

 private:
  static constexpr std::size_t kStepsOfEvent = 16;  // in a round; a step costs about as much as one entry of a full clock

  struct Pair {
    Event write, source;
  };

  /// Lists the missed writes that each read may have in its past. A missed write of its own session needs no query.
  [[nodiscard]] std::vector<PastQuery> stale_reads() {
    std::vector<PastQuery> queries;
    std::vector<Position> horizons(order_.lane_count());  // the end of the positions that a lane knows from other lanes
    for (const Event e : order_.order()) {
      Position& horizon = horizons[order_.lane(e)];
      order_.each_cause(e, [&](Event cause) {
        if (order_.lane(cause) != order_.lane(e)) horizon = std::max(horizon, order_.position(cause) + 1);
      });
      events_->each_read(e, [&](std::uint32_t read, Event source) {
        const std::span<const Position> missed = order_.missed_writes(read, source);
        if (missed.empty()) return;
        if (own_write_[read] != kNoEvent && order_.position(own_write_[read]) >= missed.front()) add_edge(own_write_[read], read);
        const std::span<const Position> candidates(missed.begin(), std::ranges::lower_bound(missed, horizon));
        if (!candidates.empty()) queries.push_back({order_.position(e), read, candidates});
        steps_ += candidates.size();
      });
    }
    return queries;
  }

  /// Skips an edge that session order and the lane's most recent edge imply.
  void add_edge(Event write, std::uint32_t read) {
    const Event source = events_->read_source(read);
    Pair& recent = recent_[order_.lane(write)];
    if (recent.source == source && recent.write >= write) return;
    recent = {write, source};
    if (edges_.size() == edges_.capacity()) reservation_.set(4 * (edges_.size() + 1) * sizeof(ConflictEdge));
    edges_.push_back({write, read});
  }

  const Layout* events_;
  Budget* budget_;
  Reservation reservation_;  // for the edges
  EventOrder<Layout> order_;
  std::vector<Event> own_write_;  // by read: its session's last write of the key before it
  std::vector<Pair> recent_;      // by lane
  std::vector<ConflictEdge> edges_;
  std::size_t steps_ = 0, steps_max_;
};

}  // namespace clio::causal
