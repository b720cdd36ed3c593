// Queues under real time and session order together, where values repeat or outcomes are unknown.
//
// As in fifo_search.cpp, a linearization is a sequence of pairs, each an enqueue and the dequeue of its value. A pair may come next if
//   1. every dequeue that precedes one of the two is in the sequence, and so is every enqueue that precedes the enqueue, and
//   2. no cycle arises: a dequeue in the sequence may be waiting for this or a later enqueue, and then neither it nor a later dequeue
//      may precede this enqueue.
// A dequeue that found nothing may come next if all that precedes it is in the sequence, and no dequeue is waiting.
//
// States are remembered by the operations that they have used, although rule 2 also depends on their order. So the search is a guess.
// Tested by tests/oracle/own_order_test.cpp.
#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "checker/engines/backtracking.hpp"
#include "checker/engines/linearizable/own_order_of_values.hpp"
#include "checker/engines/state_set.hpp"

namespace clio::linearizable {
namespace {

class PairSearch {
 public:
  struct Pair {
    OpId put = kNoOp, take = kNoOp;
  };

  PairSearch(const BaseRelations& relations, std::span<const std::uint32_t> likely, Budget& budget)
      : relations_(relations),
        history_(relations.history()),
        likely_(likely),
        seen_(budget),
        lane_of_(history_.size()),
        place_(history_.size()) {
    for (std::size_t p = 0; p < relations.session_count(); ++p) {
      const std::size_t first = lanes_[kPuts].size();
      for (std::vector<Lane>& lanes : lanes_) lanes.emplace_back();
      for (const OpId op : relations.session(id_at<ProcessId>(p))) {
        if (relations.optional(op)) {
          unknown_[side_of(op)].push_back(op);
          continue;
        }
        lanes_[side_of(op)][lane_of_[index(op)] = first].operations.push_back(op);
        surplus_[history_.value(op)] += side_of(op) == kPuts ? 1 : -1;
        ++left_[side_of(op)];
      }
    }
    for (std::vector<OpId>& operations : unknown_)
      std::ranges::stable_sort(operations, [&](OpId a, OpId b) { return history_.call(a) < history_.call(b); });
  }

  /// Each dequeue comes as early as the enqueues allow.
  [[nodiscard]] std::vector<OpId> witness() const {
    std::vector<OpId> order;
    std::size_t next = 0;  // the first pair whose enqueue is not in the order
    const auto put_until = [&](std::size_t end) {
      for (; next < end; ++next) order.push_back(pairs_[next].put);
    };
    for (std::size_t i = 0; i < pairs_.size(); ++i) {
      put_until(pairs_[i].take == kNoOp ? i + 1 : std::max(i + 1, last_before(pairs_[i].take, kPuts)));
      order.push_back(pairs_[i].take);
    }
    std::erase(order, kNoOp);
    return order;
  }

  // For Backtracking.
  void settle() {}
  [[nodiscard]] bool complete() const { return left_[kPuts] + left_[kTakes] == 0; }
  [[nodiscard]] std::size_t length() const { return pairs_.size(); }

  bool known() {
    std::vector<std::uint8_t> state;
    for (const std::size_t side : {kPuts, kTakes}) {
      for (const Lane& lane : lanes_[side]) append_number(state, lane.next);
      for (const OpId op : unknown_[side]) state.push_back(place_[index(op)] != 0 ? 1 : 0);
    }
    return !seen_.insert(state);
  }

  void list_moves(std::vector<Pair>& moves) {
    const auto first = static_cast<std::ptrdiff_t>(moves.size());
    const std::size_t waiting = first_waiting();
    std::vector<OpId> puts = ready(kPuts);
    std::erase_if(puts, [&](OpId put) { return !follows_all(put, kPuts) || last_before(put, kTakes) >= waiting; });
    const std::vector<OpId> takes = ready(kTakes);
    for (const OpId take : takes) {
      if (relations_.optional(take)) break;
      if (history_.value(take) == kNull && waiting == kNobody && follows_all(take, kPuts)) moves.push_back({kNoOp, take});
      for (const OpId put : puts) {
        if (history_.value(put) == history_.value(take)) moves.push_back({put, take});
      }
    }
    const auto lost = std::ranges::find_if(takes, [&](OpId take) { return relations_.optional(take); });
    for (const OpId put : puts) {
      if (relations_.optional(put) || surplus_[history_.value(put)] <= 0) continue;
      if (left_[kTakes] == 0 || lost != takes.end()) moves.push_back({put, left_[kTakes] == 0 ? kNoOp : *lost});
    }
    const auto time_of = [&](OpId op) { return op == kNoOp ? 0 : std::uint64_t{likely_[index(op)]}; };
    const auto rank = [&](const Pair& pair) {
      const bool is_unknown = pair.take != kNoOp && relations_.optional(pair.take);
      return std::pair(is_unknown, time_of(pair.put) + time_of(pair.take));
    };
    std::stable_sort(moves.begin() + first, moves.end(), [&](const Pair& a, const Pair& b) { return rank(a) < rank(b); });
  }

  bool take(const Pair& pair) {
    pairs_.push_back(pair);
    for (const OpId op : {pair.put, pair.take}) mark(op, pairs_.size());
    return true;
  }

  void undo_to(std::size_t length) {
    for (; pairs_.size() > length; pairs_.pop_back()) {
      for (const OpId op : {pairs_.back().put, pairs_.back().take}) mark(op, 0);
    }
  }

 private:
  static constexpr std::size_t kPuts = 0, kTakes = 1, kNobody = ~std::size_t{0};
  /// The ok enqueues or dequeues of one process.
  struct Lane {
    std::vector<OpId> operations;
    std::size_t next = 0;
  };

  [[nodiscard]] std::size_t side_of(OpId op) const { return history_.kind(op) == Kind::enqueue ? kPuts : kTakes; }
  [[nodiscard]] bool precedes(OpId a, OpId b) const { return relations_.session_ordered(a, b) || relations_.before_in_real_time(a, b); }

  void mark(OpId op, std::size_t place) {
    if (op == kNoOp) return;
    place_[index(op)] = place;
    if (relations_.optional(op)) return;
    std::size_t& next = lanes_[side_of(op)][lane_of_[index(op)]].next;
    place != 0 ? (++next, --left_[side_of(op)]) : (--next, ++left_[side_of(op)]);
    surplus_[history_.value(op)] += (side_of(op) == kPuts) == (place == 0) ? 1 : -1;
  }

  /// Whether all operations of this side that precede `op` are in the sequence.
  [[nodiscard]] bool follows_all(OpId op, std::size_t side) const {
    const auto is_behind = [&](const Lane& lane) { return lane.next < lane.operations.size() && precedes(lane.operations[lane.next], op); };
    return std::none_of(lanes_[side].begin(), lanes_[side].end(), is_behind);
  }

  /// The unused operations of this side that no unused dequeue precedes: the ok ones, and then the unknown ones.
  [[nodiscard]] std::vector<OpId> ready(std::size_t side) const {
    std::vector<OpId> found;
    for (const Lane& lane : lanes_[side]) {
      if (lane.next < lane.operations.size()) found.push_back(lane.operations[lane.next]);
    }
    found.insert(found.end(), unknown_[side].begin(), unknown_[side].end());
    std::erase_if(found, [&](OpId op) { return place_[index(op)] != 0 || !follows_all(op, kTakes); });
    return found;
  }

  /// The greatest place of an operation of this side that precedes `op`, or 0.
  [[nodiscard]] std::size_t last_before(OpId op, std::size_t side) const {
    std::size_t last = 0;
    for (const auto& [operations, next] : lanes_[side]) {
      const auto end = std::ranges::partition_point(operations, [&](OpId other) { return precedes(other, op); });
      if (end != operations.begin()) last = std::max(last, place_[index(end[-1])]);
    }
    return last;
  }

  /// The first place whose dequeue waits for an enqueue that is not in the sequence yet.
  std::size_t first_waiting() {
    waiting_.resize(pairs_.size() + 1);
    std::size_t first = pairs_.empty() ? 1 : waiting_[pairs_.size() - 1];  // it only grows along a sequence
    while (first <= pairs_.size() && (pairs_[first - 1].take == kNoOp || follows_all(pairs_[first - 1].take, kPuts))) ++first;
    waiting_.back() = first;
    return first <= pairs_.size() ? first : kNobody;
  }

  const BaseRelations& relations_;
  const History& history_;
  std::span<const std::uint32_t> likely_;
  StateSet seen_;
  std::array<std::vector<Lane>, 2> lanes_;
  std::array<std::vector<OpId>, 2> unknown_;
  std::array<std::size_t, 2> left_{};
  std::vector<std::size_t> lane_of_, place_;  // by operation; places count from 1
  std::map<ValueId, std::int64_t> surplus_;   // unused ok enqueues minus dequeues
  std::vector<Pair> pairs_;
  std::vector<std::size_t> waiting_;  // by length of the sequence
};

}  // namespace

Finding own_order_of_pairs(const BaseRelations& relations, std::span<const std::uint32_t> likely, Budget& budget) {
  constexpr const char* kMethod = "order of pairs";
  PairSearch search(relations, likely, budget);
  const bool found = Backtracking<PairSearch::Pair>().run(search, budget, ~std::uint64_t{0}) == Search::found;
  return found ? Finding::satisfied(kMethod, search.witness()) : Finding::unknown(kMethod, budget.reason());
}

}  // namespace clio::linearizable
