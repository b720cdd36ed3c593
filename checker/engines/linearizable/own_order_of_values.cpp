// Queues and stacks under real time and session order together.
//
// A plain search learns that two puts were in the wrong order only when their values leave, and tries every order in between. This one
// propagates instead. Once each take is matched with its put, an order is valid unless two values a and b form a forbidden pattern:
//
//   queue:  put a < put b  and  take b < take a
//   stack:  put a < put b < take a < take b
//
// A take that finds nothing is a value that is put and taken at once, under the queue's pattern. A value that stays is taken last of all.
// Whenever all but one comparison of a pattern are known to be true, the last one is made false.
//
// Invariant: the known order is transitive, and is kept as one vector clock for each operation. The search places one operation after the
// other, and propagates after each. A pattern of real time alone cannot occur, because the matching comes from a linearization.
//
// Tested by tests/oracle/own_order_test.cpp.
#include "checker/engines/linearizable/own_order_of_values.hpp"

#include <algorithm>
#include <bit>
#include <deque>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/backtracking.hpp"
#include "checker/history/parts.hpp"

namespace clio::linearizable {
namespace {

class ValueOrderSearch {
 public:
  // The events of a session are adjacent, in session order. An unknown operation precedes nothing, so it is a session of its own.
  using Event = std::uint32_t;

  ValueOrderSearch(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget)
      : relations_(relations), history_(relations.history()), budget_(budget), operations_(by_real_time.begin(), by_real_time.end()) {
    const auto place = [&](OpId op) { return std::tuple(relations.optional(op), history_.process(op), relations.position(op)); };
    std::ranges::sort(operations_, [&](OpId a, OpId b) { return place(a) < place(b); });
    std::vector<Event> event_of(history_.size());
    for (Event event = 0; event < operations_.size(); ++event) {
      event_of[index(operations_[event])] = event;
      if (event == 0 || relations.optional(operations_[event]) || !relations.session_ordered(operations_[event - 1], operations_[event]))
        next_.push_back(event);
      session_.push_back(static_cast<std::uint32_t>(next_.size() - 1));
    }
    begin_ = next_;
    begin_.push_back(static_cast<Event>(operations_.size()));
    values_.resize(operations_.size());
    rank_.resize(operations_.size(), kLast);
    std::deque<Event> inside;
    for (const OpId op : by_real_time) {
      const Event event = event_of[index(op)];
      const bool puts = history_.kind(op) == Kind::enqueue || history_.kind(op) == Kind::push;
      values_[event] = {event, puts ? kLast : event};
      if (puts) inside.push_back(event);
      if (puts || inside.empty()) continue;
      const Event put = history_.object() == Object::queue ? inside.front() : inside.back();
      history_.object() == Object::queue ? inside.pop_front() : inside.pop_back();
      values_[event] = values_[put] = {put, event};
    }
  }

  [[nodiscard]] std::size_t clock_entries() const { return operations_.size() * next_.size(); }

  /// Derives what holds before anything is placed. Returns false if that is contradictory.
  bool start() {
    std::vector<Event> by_call(operations_.size());
    std::iota(by_call.begin(), by_call.end(), 0);                                            // NOLINT(modernize-use-ranges)
    std::ranges::stable_sort(by_call, [&](Event a, Event b) { return call(a) < call(b); });  // unknown ones last
    clocks_.resize(clock_entries());
    std::vector<Event> returned = next_;  // by session: its first event that has not returned
    for (const Event event : by_call) {
      for (std::uint32_t s = 0; s < next_.size(); ++s) {
        while (returned[s] < begin_[s + 1] && has_returned(returned[s], event)) ++returned[s];
      }
      std::ranges::copy(returned, &clock(event, 0));
      clock(event, session_[event]) = event + 1;
    }
    for (auto one = by_call.begin(); one != by_call.end() && !budget_.spent(); ++one) {
      for (auto other = one + 1; other != by_call.end() && !has_returned(*one, *other); ++other) {
        if (relations_.session_ordered(operations_[*one], operations_[*other]) && !order(*one, *other)) return false;
        pending_.emplace_back(*one, *other);
      }
      if (!order(values_[*one].put, values_[*one].take) || !propagate()) return false;
      trail_.clear();
    }
    return true;
  }

  [[nodiscard]] std::vector<OpId> witness() const {
    std::vector<OpId> order;
    for (const auto& [event, trail_size] : placed_) order.push_back(operations_[event]);
    return order;
  }

  // For Backtracking.
  void settle() {}
  [[nodiscard]] bool complete() const { return placed_.size() == operations_.size(); }
  [[nodiscard]] static bool known() { return false; }
  [[nodiscard]] std::size_t length() const { return placed_.size(); }

  void list_moves(std::vector<Event>& moves) {
    const auto first = static_cast<std::ptrdiff_t>(moves.size());
    for (std::uint32_t s = 0; s < next_.size(); ++s) {
      bool is_ready = next_[s] < begin_[s + 1];
      for (std::uint32_t other = 0; other < next_.size() && is_ready; ++other)
        is_ready = other == s || clock(next_[s], other) <= next_[other];
      if (is_ready) moves.push_back(next_[s]);
    }
    // Takes come first, and then the puts in the order that suits their takes.
    const auto urgency = [&](Event event) {
      const Event take = values_[event].take;
      const auto earlier = take == kLast ? kNever : std::accumulate(&clock(take, 0), &clock(take, 0) + next_.size(), std::int64_t{0});
      return std::pair(take != event, history_.object() == Object::queue ? earlier : -earlier);
    };
    std::stable_sort(moves.begin() + first, moves.end(), [&](Event a, Event b) { return urgency(a) < urgency(b); });
  }

  bool take(Event event) {
    placed_.emplace_back(event, trail_.size());
    for (std::uint32_t s = 0; s < next_.size(); ++s) {
      for (Event other = next_[s]; other < begin_[s + 1] && !before(event, other) && other != event; ++other)
        pending_.emplace_back(event, other);
    }
    rank_[event] = static_cast<std::uint32_t>(placed_.size());
    ++next_[session_[event]];
    if (propagate()) return true;
    undo_to(placed_.size() - 1);
    return false;
  }

  void undo_to(std::size_t length) {
    for (; placed_.size() > length; placed_.pop_back()) {
      const auto [event, trail_size] = placed_.back();
      for (; trail_.size() > trail_size; trail_.pop_back()) clocks_[trail_.back().first] = trail_.back().second;
      rank_[event] = kLast;
      --next_[session_[event]];
    }
  }

 private:
  static constexpr Event kLast = ~Event{0};  // the take of a value that stays
  struct Stay {
    Event put = 0, take = 0;
  };

  [[nodiscard]] Time call(Event event) const { return history_.call(operations_[event]); }
  [[nodiscard]] bool has_returned(Event a, Event b) const { return relations_.before_in_real_time(operations_[a], operations_[b]); }
  /// The first event of the session that is not known to precede or equal this one.
  Event& clock(Event event, std::uint32_t session) { return clocks_[event * next_.size() + session]; }

  bool before(Event a, Event b) {
    if (a == b || a == kLast || b == kLast) return a != b && b == kLast;
    if (rank_[a] != rank_[b]) return rank_[a] < rank_[b];
    return a < clock(b, session_[a]);
  }

  void merge(Event from, Event into) {
    for (std::uint32_t s = 0; s < next_.size(); ++s) {
      Event& known = clock(into, s);
      if (known >= clock(from, s)) continue;
      trail_.emplace_back(&known - clocks_.data(), known);
      for (Event event = std::max(known, next_[s]); event < clock(from, s); ++event) pending_.emplace_back(event, into);
      known = clock(from, s);
    }
  }

  /// Makes a precede b, unless they are the same. Returns false if b precedes a.
  bool order(Event a, Event b) {
    if (a == b || before(a, b)) return true;
    if (before(b, a)) return false;
    for (std::uint32_t s = 0; s < next_.size(); ++s) {
      Event event = next_[s];
      for (Event step = std::bit_floor(begin_[s + 1] - event); step != 0; step /= 2) {
        if (event + step <= begin_[s + 1] && clock(event + step - 1, session_[b]) <= b) event += step;
      }
      for (; event < begin_[s + 1] && !before(a, event); ++event) merge(a, event);
    }
    return true;
  }

  bool forbid_pattern(Stay a, Stay b) {
    if (a.put == a.take || (a.take == kLast && b.take == kLast)) return true;
    const bool a_is_put_first = before(a.put, b.put);
    if (history_.object() == Object::queue || b.put == b.take)
      return a_is_put_first ? order(a.take, b.take) : !before(b.take, a.take) || order(b.put, a.put);
    const bool overlap = before(b.put, a.take), a_is_taken_first = before(a.take, b.take);
    if (a_is_put_first && overlap) return order(b.take, a.take);
    if (a_is_put_first && a_is_taken_first) return order(a.take, b.put);
    return !(overlap && a_is_taken_first) || order(b.put, a.put);
  }

  bool propagate() {
    bool is_possible = true;
    while (is_possible && !pending_.empty()) {
      const Stay a = values_[pending_.back().first], b = values_[pending_.back().second];
      pending_.pop_back();
      is_possible = a.put == b.put || (forbid_pattern(a, b) && forbid_pattern(b, a));
    }
    pending_.clear();
    return is_possible;
  }

  const BaseRelations& relations_;
  const History& history_;
  Budget& budget_;
  std::vector<OpId> operations_;        // by event
  std::vector<std::uint32_t> session_;  // by event
  std::vector<Stay> values_;            // by event: the value that it puts or takes
  std::vector<std::uint32_t> rank_;     // by event: its place in the order, or kLast
  std::vector<Event> begin_, next_;     // by session: its first event, and the first that is not placed
  std::vector<Event> clocks_;
  std::vector<std::pair<Event, Event>> pending_;       // pairs whose values have to be compared again
  std::vector<std::pair<std::size_t, Event>> trail_;   // entries of clocks_, with what they were
  std::vector<std::pair<Event, std::size_t>> placed_;  // each with the size of the trail before it
};

/// Whether every linearization matches puts and takes in the same way.
bool has_one_matching(const BaseRelations& relations) {
  const History& history = relations.history();
  std::set<ValueId> values{kNull};
  const std::span<const OpId> operations = relations.on_key(KeyId{});
  return std::ranges::all_of(operations, [&](OpId op) {
    const bool puts = history.kind(op) == Kind::enqueue || history.kind(op) == Kind::push;
    return !relations.optional(op) && (!puts || values.insert(history.value(op)).second);
  });
}

}  // namespace

Finding own_order_of_values(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget) {
  constexpr const char* kMethod = "order of values";
  constexpr std::size_t kClockEntriesMax = std::size_t{1} << 26;
  ValueOrderSearch search(relations, by_real_time, budget);
  if (search.clock_entries() > kClockEntriesMax) return Finding::unknown(kMethod, "too many processes");
  Reservation reservation(budget);
  reservation.set(search.clock_entries() * sizeof(ValueOrderSearch::Event));
  const Search result = search.start() ? Backtracking<ValueOrderSearch::Event>().run(search, budget, ~std::uint64_t{0}) : Search::exhausted;
  if (result == Search::found) return Finding::satisfied(kMethod, search.witness());
  if (result == Search::exhausted && has_one_matching(relations)) return Finding::violated(kMethod, all_operations(relations.history()));
  return Finding::unknown(kMethod, budget.reason());
}

}  // namespace clio::linearizable
