// The causal family where sessions are many and short.
//
// The other theories take a clock a session, or a pass over everything for each process: with one session a request that is the square of
// the history. But a process's order depends on what the process has seen alone: what is outside of that, put behind it, disturbs no read.
// So each session is judged on its own past (seen.hpp), renumbered.
//
// Most sessions need not even that. The past of a session's only read is its own writes, and what its source has seen: of other writes of
// the key only the last own one comes into question, and it may come before the source unless the source is an earlier own one.
//
// For the row agreed by everyone the reads of a session tell which writes come before which sources. A write that a read has in its past is
// named once: the next read of the key names that read's source, which stands behind it.
//
// Tested by tests/checker/causal/many_sessions_test.cpp, against the other theories.

#include "checker/engines/causal/many_sessions.hpp"

#include <algorithm>

#include "checker/engines/causal/conflict_edges.hpp"
#include "checker/engines/causal/past_cone.hpp"
#include "checker/engines/causal/process_order.hpp"
#include "checker/engines/causal/seen.hpp"
#include "checker/engines/causal/write_order.hpp"
#include "checker/engines/reservation.hpp"
#include "checker/support/assert.hpp"

namespace clio::causal {
namespace {

constexpr std::size_t kSeenMax = 64;  // times the events, in all; then a clock a session is no dearer
constexpr std::size_t kConflictsMax = 64;

bool is_decided(const Events& events, Event e) { return events.reads(e) && events.source(e) != kUndecided; }

/// The last write of the read's key before it in its session, or kNoEvent.
Event own_write_before(const Events& events, Event read) {
  for (Event e = events.past_end(read); e-- > events.begin(events.session_of(read));) {
    if (events.writes(e) && events.key(e) == events.key(read)) return e;
  }
  return kNoEvent;
}

/// The only read of a session whose source is decided; kNoEvent: there is none, `several`: there are more.
Event only_read(const Events& events, std::uint32_t session, bool& several) {
  Event read = kNoEvent;
  several = false;
  for (Event e = events.begin(session); e < events.end(session) && !several; ++e) {
    if (!is_decided(events, e)) continue;
    several = read != kNoEvent;
    read = e;
  }
  return read;
}

std::vector<OpId> sorted(std::vector<OpId> operations) {
  std::sort(operations.begin(), operations.end());
  operations.erase(std::unique(operations.begin(), operations.end()), operations.end());
  return operations;
}

/// Weak-causal and causal-convergent.
class PastBySession {
 public:
  PastBySession(const Events& events, const Model& model, Budget& budget, Wanted wanted)
      : events_(events),
        model_(model),
        budget_(budget),
        conflicts_max_(wanted == Wanted::first ? 1 : kConflictsMax),
        reservation_(budget),
        seen_(events),
        by_key_(events.key_count()) {}

  std::optional<Ruling> ruling() {
    {
      const std::vector<ConflictEdge> none;
      ArbitrationOrder base(events_, none);
      if (!base.exists()) return Ruling{.conflicts = {sorted(base.cycle())}};
    }
    for (std::uint32_t s = 0; s < events_.session_count(); ++s) {
      if (budget_.spent()) return Ruling{.spent = true};
      if (!look_at(s)) return std::nullopt;
    }
    for (Event side = events_.first_side(); side < events_.size(); ++side) {
      if (is_decided(events_, side) && !look_at_side(side)) return std::nullopt;
    }
    if (!ruling_.conflicts.empty()) return std::move(ruling_);
    const Reservation reservation(budget_, ArbitrationOrder::bytes(events_, edges_));
    if (budget_.spent_now()) return Ruling{.spent = true};
    ArbitrationOrder order(events_, edges_);
    if (order.exists()) {
      if (model_.agreed_by == Agreement::everyone) ruling_.order = order.writes();
      return std::move(ruling_);
    }
    if (model_.agreed_by != Agreement::everyone) return read_by_read();
    do ruling_.conflicts.push_back(sorted(order.cycle()));
    while (ruling_.conflicts.size() < conflicts_max_ && !budget_.spent_now() && order.find_another());
    return std::move(ruling_);
  }

 private:
  /// What the session knows of a key.
  struct Known {
    std::vector<Event> fresh;      ///< writes seen since the last read of the key
    Event any = kNoEvent;          ///< some write that was seen
    Event last_source = kNoEvent;  ///< of the last read
  };

  void add_edge(Event earlier, Event read) {
    if (earlier == events_.source(read) || earlier == read) return;
    if (edges_.size() == edges_.capacity()) reservation_.set(2 * (edges_.size() + 1) * sizeof(ConflictEdge));
    edges_.push_back({earlier, read});
  }
  void miss(Event write, Event read) {
    if (ruling_.conflicts.size() >= conflicts_max_) return;
    std::vector<OpId> operations{events_.op(write), events_.op(read)};
    PastCone past(events_, read);
    CLIO_ASSERT(past.reach(write));
    past.add_path(write, operations);
    ruling_.conflicts.push_back(sorted(std::move(operations)));
  }

  /// The edges that the session's reads make. False: it has seen too much.
  bool look_at(std::uint32_t session) {
    bool several = false;
    const Event read = only_read(events_, session, several);
    if (read == kNoEvent) return true;
    if (!several) {
      const Event own = own_write_before(events_, read);
      if (own == kNoEvent) return true;
      events_.has_source(read) ? add_edge(own, read) : miss(own, read);
      return true;
    }
    forget();
    for (Event e = events_.begin(session); e < events_.end(session); ++e) {
      if (events_.has_source(e) && !see(events_.source(e))) return false;
      if (is_decided(events_, e)) take_read(e);
      if (!see(e)) return false;
    }
    return true;
  }

  /// An unknown cas that took effect: what it has seen is nobody else's.
  bool look_at_side(Event side) {
    forget();
    const Event before = events_.before_side(side);
    if ((before != kNoEvent && !see(before)) || (events_.has_source(side) && !see(events_.source(side)))) return false;
    take_read(side);
    return true;
  }

  void take_read(Event read) {
    Known& known = by_key_[events_.key(read)];
    if (!events_.has_source(read)) {
      if (known.any != kNoEvent) miss(known.any, read);
      return;
    }
    for (const Event write : known.fresh) add_edge(write, read);
    if (known.last_source != kNoEvent) add_edge(known.last_source, read);
    known.fresh.clear();
    known.last_source = events_.source(read);
    touched_.push_back(events_.key(read));
  }

  /// Adds an event with its past to what the session has seen.
  bool see(Event e) {
    const std::size_t before = seen_.size(), left = kSeenMax * events_.size() - work_;
    if (!seen_.add(e, Seen::kWhole, before + left)) return false;
    work_ += seen_.size() - before;
    for (; listed_ < seen_.stretches().size(); ++listed_) {
      for (Event at = seen_.stretches()[listed_].from; at < seen_.stretches()[listed_].to; ++at) {
        if (!events_.writes(at)) continue;
        Known& known = by_key_[events_.key(at)];
        known.fresh.push_back(at);
        known.any = at;
        touched_.push_back(events_.key(at));
      }
    }
    return true;
  }
  void forget() {
    seen_.forget();
    listed_ = 0;
    for (const std::uint32_t key : touched_) {
      by_key_[key].fresh.clear();
      by_key_[key].any = by_key_[key].last_source = kNoEvent;
    }
    touched_.clear();
  }

  /// Weak-causal, where no order serves all: perhaps one serves each.
  std::optional<Ruling> read_by_read() {
    for (std::uint32_t s = 0; s < events_.session_count(); ++s) {
      if (events_.end(s) - events_.begin(s) < 2) continue;  // it sees what its source sees
      seen_.forget();
      if (!seen_.add(events_.end(s) - 1, Seen::kWhole, kSeenMax * events_.size() - work_)) return std::nullopt;
      work_ += seen_.size();
      std::uint32_t session = s;
      Ruling part = judge_causal_past(seen_.events(session), model_, budget_, Wanted::first);
      if (part.spent) return part;
      for (std::vector<OpId>& conflict : part.conflicts) ruling_.conflicts.push_back(std::move(conflict));
      if (ruling_.conflicts.size() >= conflicts_max_) break;
    }
    return std::move(ruling_);
  }

  const Events& events_;
  const Model& model_;
  Budget& budget_;
  std::size_t conflicts_max_;
  Reservation reservation_;  // for the edges
  Seen seen_;
  std::size_t listed_ = 0;  // of its stretches
  std::size_t work_ = 0;    // events seen by all sessions so far
  std::vector<Known> by_key_;
  std::vector<std::uint32_t> touched_;  // keys
  std::vector<ConflictEdge> edges_;
  Ruling ruling_;
};

/// Causal, pram and the session guarantees: an order for each session.
class OrderBySession {
 public:
  OrderBySession(const Events& events, const Model& model, Budget& budget, Wanted wanted)
      : events_(events), model_(model), budget_(budget), wanted_(wanted), seen_(events) {}

  std::optional<Ruling> ruling() {
    if (is_causal()) {
      const std::vector<ConflictEdge> none;
      if (!ArbitrationOrder(events_, none).exists()) return std::nullopt;
    }
    Ruling ruling;
    std::size_t work = 0;
    for (std::uint32_t s = 0; s < events_.session_count(); ++s) {
      if (budget_.spent()) return Ruling{.spent = true};
      if (is_settled(s)) continue;
      seen_.forget();
      if (!seen_.add(events_.end(s) - 1, depth(), kSeenMax * events_.size() - work)) return std::nullopt;
      work += seen_.size();
      bool spent = false;
      std::vector<OpId> conflict = judge(s, spent);
      if (spent) return Ruling{.spent = true};
      if (conflict.empty()) continue;
      ruling.conflicts.push_back(std::move(conflict));
      if (wanted_ == Wanted::first) break;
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

  /// Whether nothing speaks against the session's only read.
  [[nodiscard]] bool is_settled(std::uint32_t session) const {
    bool several = false;
    const Event read = only_read(events_, session, several);
    if (read == kNoEvent) return true;
    if (several || model_.sees == Visibility::read_then_session_then_read) return false;
    if (!is_process_order() && model_.sees != Visibility::session) return true;  // it has read nothing before
    const Event own = own_write_before(events_, read), source = events_.source(read);
    const bool foreign = events_.has_source(read) && (events_.is_side(source) || events_.session_of(source) != session);
    return foreign || own == source || (own == kNoEvent && source == kFromInitial);  // not a later write of its own
  }

  /// Operations that alone leave the session without an order, or nothing.
  std::vector<OpId> judge(std::uint32_t session, bool& spent) {
    std::uint32_t number = session;
    const Events part = seen_.events(number);
    if (!is_process_order()) {
      const SessionWrites<Events> writes(part);
      WriteOrder<Events> order(writes, model_.sees);
      const auto end = order.run(number, budget_);
      spent = end == WriteOrder<Events>::End::spent;
      return end == WriteOrder<Events>::End::impossible ? order.why() : std::vector<OpId>();
    }
    const Ground ground = is_causal() ? Ground::causal : Ground::session;
    const OrderStart start(part, ground);
    const ProcessOrder::End end = ProcessOrder(part, start).run(number, budget_);
    spent = end == ProcessOrder::End::spent;
    return end == ProcessOrder::End::impossible ? why_no_order(events_, ground, session, budget_) : std::vector<OpId>();
  }

  const Events& events_;
  const Model& model_;
  Budget& budget_;
  Wanted wanted_;
  Seen seen_;
};

}  // namespace

std::optional<Ruling> judge_session_by_session(const Events& events, const Model& model, Budget& budget, Wanted wanted) {
  if (model.sees == Visibility::causal) return PastBySession(events, model, budget, wanted).ruling();
  return OrderBySession(events, model, budget, wanted).ruling();
}

}  // namespace clio::causal
