// A depth-first search for a linearization (Wing and Gong 1993, with Lowe's cache of dead ends, 2017) that runs scans on one whole state.
//
// A transaction that only reads is placed as soon as it fits, and the others are tried in the order of their returns. One that timed out
// is tried only where it would mend a wrong answer. The wrong order of two writes may show only much later, so the search looks ahead: it
// places no write if a reader that objects to it (objections.hpp) would be left without a source. Where it is stuck all the same, it starts
// again from a little further back, with its choices in a pseudo-random order.
//
// Invariant: the order so far keeps real time and session order, and gives the recorded answers. The validator checks it all the same.
// Cost: linear in the operations and rows, because the steps are counted. Tested by tests/checker/scans/timed_order_test.cpp, and against
// the reference by agreement_test.cpp.
#include "checker/scans/timed_order.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/budget/reservation.hpp"
#include "checker/scans/objections.hpp"
#include "checker/support/hash_bytes.hpp"

namespace clio::scans {
namespace {

class TimedSearch {
 public:
  TimedSearch(const BaseRelations& relations, const Ranges& ranges, Budget& budget)
      : relations_(relations),
        history_(relations.history()),
        ranges_(ranges),
        budget_(budget),
        reservation_(budget, kBytesOfAnOperation * history_.size()),
        previous_(history_.size(), kNoOp),
        placed_(history_.size()),
        ignored_(history_.size()),
        open_writes_(history_.key_count()),
        state_(history_.key_count(), kNull) {
    stop_if_spent_now(&budget_);
    for (std::size_t p = 0; p < relations.session_count(); ++p) add_session(relations.session(id_at<ProcessId>(p)));
    std::vector<OpId> transactions;
    for (const auto& [call, first] : open_) transactions.push_back(first);
    objections_ = objections_to_writes(relations, ranges, transactions, budget);
    for (Rank rank = 0; rank < state_.size(); ++rank) write(rank, history_.initial(ranges.key(rank)));
  }

  /// `found` gets the first obstacles even if a limit ends the search.
  void run(TimedOrder& found, std::size_t faults_max) && {
    std::size_t faults = 0;
    begin_step();
    while (!open_.empty()) {
      stop_if_spent(&budget_);
      if (steps_.back().next < choices_.size()) {
        if (!place(choices_[steps_.back().next++])) continue;
        begin_step();
        if (order_.size() <= furthest_) continue;
        furthest_ = order_.size();
        stuck_for_ = 0;
        obstacles_.clear();
      } else if (order_.empty() || stuck_for_ > kDeadEndsMin + (faults == 0 ? history_.size() / 4 : 0)) {
        std::ranges::sort(obstacles_);
        if (faults == 0) found.obstacles = obstacles_;
        if (obstacles_.empty() || faults++ == faults_max) return;
        ignore_obstacles();
      } else {
        go_back();
        if (++stuck_for_ % kDeadEndsOfATry == 0) restart_nearby();
      }
    }
    found.has_few_faults = faults != 0;
    if (faults == 0) found.order = std::move(order_);
  }

 private:
  static constexpr std::size_t kBytesOfAnOperation = 250;
  static constexpr std::size_t kBytesOfADeadEnd = 40;
  static constexpr std::size_t kDeadEndsOfATry = 64;
  static constexpr std::size_t kDeadEndsMin = 2'000;  // before it gives up
  static constexpr std::size_t kStepsBackMax = 128;
  static constexpr std::size_t kObstaclesMax = 32;
  using ByCall = std::set<std::pair<Time, OpId>>;

  /// The choice of one transaction of the order.
  struct Step {
    std::size_t first = 0, next = 0;  // in choices_
    std::size_t overwritten = 0;      // the size of overwritten_ before it
  };

  [[nodiscard]] OpId first_of(OpId op) const { return history_.first_of(history_.transaction(op)); }
  [[nodiscard]] Rank rank_of(OpId op) const { return ranges_.rank(history_.key(op)); }
  [[nodiscard]] bool is_next_of_session(OpId first) const {
    return previous_[index(first)] == kNoOp || placed_[index(previous_[index(first)])];
  }
  [[nodiscard]] bool only_reads(OpId first) const {
    for (std::size_t i = index(first); i < end_of_transaction(history_, first); ++i) {
      if (may_write(history_, id_at<OpId>(i))) return false;
    }
    return true;
  }
  [[nodiscard]] static std::uint64_t hash_of(std::uint64_t a, std::uint64_t b) {
    const std::array both{a, b};
    return hash_bytes(both.data(), sizeof both);
  }

  void add_session(std::span<const OpId> session) {
    OpId last = kNoOp, last_ok = kNoOp;
    for (const OpId op : session) {
      if (first_of(op) == last) continue;
      last = first_of(op);
      previous_[index(last)] = last_ok;
      set_placed(last, false);
      if (!relations_.optional(last)) last_ok = last;
    }
  }

  void set_placed(OpId first, bool placed) {
    const auto update = [&](ByCall& open, OpId op) {
      if (placed) {
        open.erase({history_.call(op), op});
      } else {
        open.emplace(history_.call(op), op);
      }
    };
    placed_[index(first)] = placed;
    hash_ ^= hash_of(index(first), UINT64_MAX);
    if (!relations_.optional(first)) update(open_, first);
    for (std::size_t i = index(first); i < end_of_transaction(history_, first); ++i) {
      if (may_write(history_, id_at<OpId>(i))) update(open_writes_[rank_of(id_at<OpId>(i))], id_at<OpId>(i));
    }
  }

  /// Returns what the key held.
  ValueId write(Rank rank, ValueId value) {
    if (value == kNull) {
      existing_.erase(rank);
    } else if (state_[rank] == kNull) {
      existing_.insert(rank);
    }
    hash_ ^= hash_of(rank, index(state_[rank])) ^ hash_of(rank, index(value));
    return std::exchange(state_[rank], value);
  }

  /// Lists the ok transactions that may come next.
  void begin_step() {
    const std::size_t first_choice = choices_.size();
    steps_.push_back({.first = first_choice, .next = first_choice, .overwritten = overwritten_.size()});
    Time horizon = kNever;
    for (auto open = open_.begin(); open != open_.end() && open->first <= horizon; ++open) {
      stop_if_spent(&budget_);
      horizon = std::min(horizon, relations_.settled(open->second));
      if (is_next_of_session(open->second)) choices_.push_back(open->second);
    }
    const std::size_t restarts = stuck_for_ / kDeadEndsOfATry;
    const auto urgency = [&](OpId first) {
      const Time turn = restarts == 0 ? history_.response(first) : static_cast<Time>(hash_of(restarts, index(first)));
      return std::tuple(!only_reads(first), turn, first);
    };
    std::sort(choices_.begin() + static_cast<std::ptrdiff_t>(first_choice), choices_.end(),
              [&](OpId a, OpId b) { return urgency(a) < urgency(b); });
  }

  /// Appends the transaction to the order, unless that leads nowhere.
  bool place(OpId first) {
    if (!execute(first)) {
      undo_writes();
      return false;
    }
    if (only_reads(first)) steps_.back().next = choices_.size();  // no other choice can get further
    order_.push_back(first);
    set_placed(first, true);
    if (!dead_ends_.contains(hash_) && !leaves_a_reader_without_source(first)) return true;
    remove_last();
    return false;
  }

  void go_back() {
    reservation_.add(kBytesOfADeadEnd);
    dead_ends_.insert(hash_);
    end_step();
    remove_last();
  }

  /// With many clients, going back step by step tries every subset of the transactions that came after the mistake.
  void restart_nearby() {
    const std::size_t back = hash_of(stuck_for_, 0) % std::min(8 + stuck_for_ / 8, kStepsBackMax);
    for (end_step(); !order_.empty() && order_.size() + back > furthest_; end_step()) remove_last();
    begin_step();
  }

  void ignore_obstacles() {
    for (const Miss& obstacle : std::exchange(obstacles_, {})) ignored_[index(obstacle.scan)] = true;
    dead_ends_.clear();
    stuck_for_ = 0;
    restart_nearby();
  }

  void end_step() {
    choices_.resize(steps_.back().first);
    steps_.pop_back();
  }

  void remove_last() {
    set_placed(order_.back(), false);
    order_.pop_back();
    undo_writes();
  }

  void undo_writes() {
    for (; overwritten_.size() > steps_.back().overwritten; overwritten_.pop_back())
      write(overwritten_.back().first, overwritten_.back().second);
  }

  /// Runs the transaction on the state. Returns false at the first wrong answer.
  bool execute(OpId first) {
    for (std::size_t i = index(first); i < end_of_transaction(history_, first); ++i) {
      const OpId op = id_at<OpId>(i);
      if (const std::optional<Rank> wrong = wrong_key(op)) {
        note_obstacle(op, *wrong);
        offer_timed_out_sources(op, *wrong);
        return false;
      }
      if (may_write(history_, op)) overwritten_.emplace_back(rank_of(op), write(rank_of(op), history_.value(op)));
    }
    return true;
  }

  /// A key for which the state contradicts the operation's answer.
  [[nodiscard]] std::optional<Rank> wrong_key(OpId op) const {
    const Kind kind = history_.kind(op);
    if (kind == Kind::write || kind == Kind::erase || (kind != Kind::cas && relations_.optional(op)) || ignored_[index(op)])
      return std::nullopt;
    const auto fits = [&](Rank rank) { return answer_fits(history_, ranges_, op, rank, state_[rank]); };
    if (kind != Kind::scan) return fits(rank_of(op)) ? std::nullopt : std::optional(rank_of(op));
    const Range& range = ranges_.of(op);
    for (const auto& [rank, value] : ranges_.rows(range)) {
      if (state_[rank] != value) return rank;
    }
    for (auto rank = existing_.lower_bound(range.begin); rank != existing_.end() && *rank < range.end; ++rank) {
      stop_if_spent(&budget_);
      if (!fits(*rank)) return *rank;
    }
    return std::nullopt;
  }

  void offer_timed_out_sources(OpId reader, Rank rank) {
    const auto first_choice = [&] { return choices_.begin() + static_cast<std::ptrdiff_t>(steps_.back().first); };
    for (const auto& [call, source] : open_writes_[rank]) {
      stop_if_spent(&budget_);
      if (must_wait(call)) break;
      const OpId first = first_of(source);
      if (!relations_.optional(first) || !is_next_of_session(first) || !is_source(source, reader, rank)) continue;
      if (std::find(first_choice(), choices_.end(), first) == choices_.end()) choices_.push_back(first);
    }
  }

  /// Whether an ok transaction that is not placed yet had returned before this time.
  [[nodiscard]] bool must_wait(Time call) const {
    for (auto open = open_.begin(); open != open_.end() && open->first < call; ++open) {
      if (relations_.settled(open->second) < call) return true;
    }
    return false;
  }

  [[nodiscard]] bool is_source(OpId source, OpId reader, Rank rank) const {
    return first_of(source) != first_of(reader) && answer_fits(history_, ranges_, reader, rank, history_.value(source));
  }

  /// Whether the reader is still to be placed, and no write that is left can give it its answer for the key.
  bool lacks_source(OpId reader, Rank rank) {
    if (placed_[index(first_of(reader))] || ignored_[index(reader)]) return false;
    for (const auto& [call, source] : open_writes_[rank]) {
      stop_if_spent(&budget_);
      if (call > relations_.settled(reader)) break;
      if (is_source(source, reader, rank)) return false;
    }
    note_obstacle(reader, rank);
    return true;
  }

  /// Looks at the readers that object to a value of the transaction, or to a concurrent write that must now follow it.
  bool leaves_a_reader_without_source(OpId first) {
    for (std::size_t i = index(first); i < end_of_transaction(history_, first) && !relations_.optional(first); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!may_write(history_, op) || state_[rank_of(op)] != history_.value(op)) continue;
      const Rank rank = rank_of(op);
      if (std::any_of(objections_[i].begin(), objections_[i].end(), [&](OpId reader) { return lacks_source(reader, rank); })) return true;
      for (const auto& [call, later] : open_writes_[rank]) {
        if (call > relations_.settled(op)) break;
        for (const OpId reader : objections_[index(later)]) {
          if (relations_.before_in_real_time(later, reader) && lacks_source(reader, rank)) return true;
        }
      }
    }
    return false;
  }

  void note_obstacle(OpId reader, Rank rank) {
    const Miss miss{reader, ranges_.key(rank)};
    if (history_.kind(reader) != Kind::scan || steps_.size() <= furthest_ || obstacles_.size() == kObstaclesMax) return;
    if (!std::ranges::contains(obstacles_, miss)) obstacles_.push_back(miss);
  }

  const BaseRelations& relations_;
  const History& history_;
  const Ranges& ranges_;
  Budget& budget_;
  Reservation reservation_;
  Objections objections_;
  std::vector<OpId> previous_;  // by first operation: the last ok transaction before it in its session

  std::vector<OpId> order_;
  std::vector<bool> placed_;         // by first operation
  std::vector<bool> ignored_;        // by operation
  ByCall open_;                      // the ok transactions that are not placed
  std::vector<ByCall> open_writes_;  // by rank: the writes that are not placed, also those that timed out
  std::vector<ValueId> state_;       // by rank
  std::set<Rank> existing_;          // the keys that do not hold null
  std::uint64_t hash_ = 0;           // of placed_ and state_; a collision can only cost an order

  std::vector<Step> steps_;
  std::vector<OpId> choices_;
  std::vector<RankedRow> overwritten_;
  std::unordered_set<std::uint64_t> dead_ends_;
  std::size_t stuck_for_ = 0;    // dead ends since the order last got longer than ever
  std::size_t furthest_ = 0;     // the length of the longest order so far
  std::vector<Miss> obstacles_;  // after orders of that length
};

}  // namespace

TimedOrder find_timed_order(const BaseRelations& relations, const Ranges& ranges, Budget& budget, std::size_t faults_max) {
  constexpr std::uint64_t kStepsOfAnOperation = 2'000, kStepsOfARow = 20;
  Budget turn(budget, kStepsOfAnOperation * (100 + relations.history().size()) + kStepsOfARow * ranges.row_count());
  TimedOrder found;
  try {
    TimedSearch(relations, ranges, turn).run(found, faults_max);
  } catch (const LimitReached&) {
    found.order.reset();
  }
  return found;
}

}  // namespace clio::scans
