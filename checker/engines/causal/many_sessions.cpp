// The causal family where sessions are many and short.
//
// The other theories need a clock entry for each session, or a pass over the history for each process. If clients get a new process number
// after each timeout or request, that is quadratic. The methods here start from one order of all events that is close to the order of the
// calls (event_order.hpp). Causal-convergent and weak-causal repair that order (order_repair.hpp).
//
// The other models need an order for each process. The common order serves a process that has no stale read in it. Any other process is
// judged on a window: its causal past from some position on, the *floor* (seen.hpp). The events below the floor keep the common order and
// come first, and the events outside of the past come last. A read whose source is below the floor becomes a read of the initial value.
//   - If no stale read missed a write below the floor, an order of the window extends to an order of everything.
//   - A constraint that points backward in the common order ends at a source that a later write of its key follows. If all such sources are
//     in the window, then so is every cycle, and a window without an order is a violation.
// The window starts at the first of these floors, and doubles until it has an order or reaches the second one.
//
// Cost: O(events * sessions that are alive together). Tested by tests/checker/causal/many_sessions_test.cpp, against the other theories.

#include "checker/engines/causal/many_sessions.hpp"

#include <algorithm>

#include "checker/engines/causal/order_repair.hpp"
#include "checker/engines/causal/past_cone.hpp"
#include "checker/engines/causal/process_order.hpp"
#include "checker/engines/causal/seen.hpp"
#include "checker/engines/causal/write_order.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::causal {
namespace {

constexpr std::size_t kConflictsMax = 64;

/// Weak-causal and causal-convergent.
class PastByRepair {
 public:
  PastByRepair(const Events& events, Budget& budget, Wanted wanted)
      : events_(events), budget_(budget), conflicts_max_(wanted == Wanted::first ? 1 : kConflictsMax), repair_(events, budget) {}

  std::optional<Ruling> ruling(Agreement agreed_by) {
    switch (agreed_by == Agreement::everyone ? repair_.run() : repair_.round()) {
      case Repair::too_costly: return std::nullopt;
      case Repair::spent: return Ruling{.spent = true};
      case Repair::refuted: add_refutation(); break;
      case Repair::broken_edges: add_overwritten_sources(); break;
      case Repair::witness:
        if (agreed_by == Agreement::everyone) add_witness();
        break;
    }
    return std::move(ruling_);
  }

 private:
  void add_witness() {
    for (const Event e : repair_.order().order()) {
      if (events_.writes(e)) ruling_.order.push_back(events_.op(e));
    }
  }

  void add_refutation() {
    const std::vector<ConflictEdge>& edges = repair_.edges();
    for (const ConflictEdge& edge : edges) {
      if (!events_.has_source(edge.read)) add_conflict(edge);
    }
    if (!ruling_.conflicts.empty()) return;
    const Reservation reservation(budget_, ArbitrationOrder::bytes(events_, edges));
    ArbitrationOrder order(events_, edges);
    do {
      ruling_.conflicts.push_back(order.cycle());
      sort_and_unique(ruling_.conflicts.back());
    } while (!edges.empty() && wants_more() && order.find_another());
  }

  /// Weak-causal fails only if the source of a read is in the past of a write that the read has seen.
  void add_overwritten_sources() {
    const EventOrder<Events>& order = repair_.order();
    std::vector<PastQuery> queries;
    for (std::uint32_t i = 0; i < repair_.edges().size(); ++i) {
      const ConflictEdge& edge = repair_.edges()[i];
      queries.push_back({order.position(edge.earlier), i, {&order.position(events_.source(edge.read)), 1}});
    }
    std::ranges::stable_sort(queries, [](const PastQuery& a, const PastQuery& b) { return a.position < b.position; });
    const bool answered = PastQueries(order, queries).answer(budget_, [&](std::uint32_t i, Event) { add_conflict(repair_.edges()[i]); });
    ruling_.spent = !answered && ruling_.conflicts.empty();
  }

  /// Precondition: the read's source is the initial value, or is in the past of the edge's write.
  void add_conflict(const ConflictEdge& edge) {
    if (!ruling_.conflicts.empty() && !wants_more()) return;
    std::vector<OpId>& operations = ruling_.conflicts.emplace_back();
    const auto add_path = [&](Event from, Event to) {
      PastCone past(events_, to);
      CLIO_ASSERT(past.reach(from));
      past.add_path(from, operations);
      operations.push_back(events_.op(to));
    };
    add_path(edge.earlier, edge.read);
    if (events_.has_source(edge.read)) add_path(events_.source(edge.read), edge.earlier);
    sort_and_unique(operations);
  }

  [[nodiscard]] bool wants_more() const { return ruling_.conflicts.size() < conflicts_max_ && !budget_.spent_now(); }

  const Events& events_;
  Budget& budget_;
  std::size_t conflicts_max_;
  OrderRepair<Events> repair_;
  Ruling ruling_;
};

/// Causal, pram and the session guarantees: an order for each session.
class OrderBySession {
 public:
  OrderBySession(const Events& events, const Model& model, Budget& budget)
      : events_(events), model_(model), budget_(budget), order_(events), acyclic_(order_.sort()), seen_(order_) {}

  std::optional<Ruling> ruling(Wanted wanted) {
    if (is_causal() && !acyclic_) return std::nullopt;
    // An event of a window costs about three times as much as an event of a pass over the whole history.
    const std::size_t work_max = events_.size() * std::max(events_.session_count(), kManySessions) / 4;
    Ruling ruling;
    for (std::uint32_t s = 0; s < events_.session_count(); ++s) {
      if (work_ > work_max) return std::nullopt;
      std::vector<OpId> conflict = conflict_of(s);
      if (budget_.spent() && conflict.empty()) return ruling.conflicts.empty() ? Ruling{.spent = true} : ruling;
      if (conflict.empty()) continue;
      ruling.conflicts.push_back(std::move(conflict));
      if (wanted == Wanted::first) break;
    }
    return ruling;
  }

 private:
  [[nodiscard]] bool is_process_order() const { return model_.sees == Visibility::arbitrated_before; }
  [[nodiscard]] bool is_causal() const { return is_process_order() && model_.extends == Base::causal; }
  /// How many reads away what matters to a session may be.
  [[nodiscard]] std::uint32_t depth() const {
    if (is_causal()) return Seen::kWhole;
    return model_.sees == Visibility::read_then_session_then_read ? 2 : 1;
  }

  void each_read(std::uint32_t session, auto visit) const {
    for (Event e = events_.begin(session); e < events_.end(session); ++e) events_.each_read(e, visit);
  }

  /// The first write that a read of the session missed, if there is one. Without a common order, the window must be the whole past.
  [[nodiscard]] std::optional<Position> highest_floor(std::uint32_t session) const {
    std::optional<Position> floor;
    each_read(session, [&](Event read, Event source) {
      if (!acyclic_) {
        floor = 0;
      } else if (const auto missed = order_.missed_writes(read, source); !missed.empty()) {
        floor = std::min(floor.value_or(missed.front()), missed.front());
      }
    });
    return floor;
  }

  /// The first source of the session that another write follows before the session ends. For the initial value, that write.
  [[nodiscard]] Position lowest_floor(std::uint32_t session, Position top) const {
    Position floor = top;
    each_read(session, [&](Event read, Event source) {
      const std::span<const Position> later = order_.later_writes(read, source);
      if (!later.empty() && later.front() <= top) floor = std::min(floor, source == kFromInitial ? later.front() : order_.position(source));
    });
    return floor;
  }

  /// Operations that alone leave the session without an order. Empty if there is an order, or if the budget ended.
  std::vector<OpId> conflict_of(std::uint32_t session) {
    const std::optional<Position> highest = highest_floor(session);
    if (!highest) return {};
    if (!acyclic_) return conflict_in_window(session, 0);
    const Position top = order_.position(events_.end(session) - 1), lowest = lowest_floor(session, top);
    // The margin usually covers a source that is concurrent with the write that its read missed.
    for (std::size_t size = std::size_t{top - *highest} * 9 / 8; size < top - lowest; size *= 2) {
      if (conflict_in_window(session, static_cast<Position>(top - size)).empty()) return {};
    }
    return conflict_in_window(session, lowest);
  }

  std::vector<OpId> conflict_in_window(std::uint32_t session, Position floor) {
    const Events window = seen_.window(session, depth(), floor);
    work_ += window.size();
    if (is_process_order()) {
      const Ground ground = is_causal() ? Ground::causal : Ground::session;
      const OrderStart start(window, ground);
      const bool impossible = ProcessOrder(window, start).run(session, budget_) == ProcessOrder::End::impossible;
      return impossible ? why_no_order(window, ground, session, budget_) : std::vector<OpId>();
    }
    const SessionWrites<Events> writes(window);
    WriteOrder<Events> order(writes, model_.sees);
    return order.run(session, budget_) == WriteOrder<Events>::End::impossible ? order.why() : std::vector<OpId>();
  }

  const Events& events_;
  const Model& model_;
  Budget& budget_;
  EventOrder<Events> order_;
  bool acyclic_;
  Seen seen_;
  std::size_t work_ = 0;  // events of all windows so far
};

}  // namespace

std::optional<Ruling> judge_session_by_session(const Events& events, const Model& model, Budget& budget, Wanted wanted) {
  const Reservation reservation(budget, OrderRepair<Events>::bytes(events));
  if (budget.spent_now()) return Ruling{.spent = true};
  if (model.sees == Visibility::causal) return PastByRepair(events, budget, wanted).ruling(model.agreed_by);
  return OrderBySession(events, model, budget).ruling(wanted);
}

}  // namespace clio::causal
