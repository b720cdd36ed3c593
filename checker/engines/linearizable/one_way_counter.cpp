// A guess for counters that only rise (or only fall). Their reads have one possible order, by value. What remains is to put each addition
// into one of the gaps between two values, so that every gap has the right sum and real time is kept.
//
// A beam search fills gap after gap. It takes the ok additions in the order in which they return, up to one that it leaves for later, and
// then some of those that are open at that return. Additions of unknown outcome never expire and differ only in their delta. They are a
// reserve that makes up the rest, and the states that have used least of it come first. Where the beam dies out, it goes back a few gaps
// and tries again with more states.
//
// Cost: linear. It never refutes. Tested by tests/checker/linearizable/agreement_test.cpp and tests/checker/asynchronous.

#include <algorithm>
#include <map>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/budget/reservation.hpp"
#include "checker/engines/linearizable/reductions.hpp"
#include "checker/engines/linearizable/time_order.hpp"
#include "checker/engines/linearizable/timeline.hpp"

namespace clio::linearizable {
namespace {

class OneWayCounter {
  __extension__ using Sum = __int128;

 public:
  /// `sign`: of the deltas. All numbers are multiplied by it.
  OneWayCounter(const BaseRelations& relations, KeyId key, int sign, Budget& budget)
      : relations_(relations), history_(relations.history()), sign_(sign), budget_(budget), reservation_(budget) {
    std::vector<OpId> reads;
    std::map<Sum, std::vector<OpId>, std::greater<>> reserve;
    for (const OpId op : relations.on_key(key)) {
      if (history_.kind(op) == Kind::read) {
        reads.push_back(op);
      } else if (number(history_.value(op)) == 0) {
        if (!relations.optional(op)) zeros_.push_back(op);
      } else if (!relations.optional(op)) {
        adds_.push_back({.op = op, .delta = number(history_.value(op)), .call = history_.call(op), .end = relations.settled(op)});
      } else {
        reserve[number(history_.value(op))].push_back(op);
      }
    }
    for (auto& [delta, ops] : reserve) {
      std::ranges::stable_sort(ops, [&](OpId a, OpId b) { return history_.call(a) < history_.call(b); });
      reserve_.push_back({delta, std::move(ops)});
    }
    make_gaps(std::move(reads), number(history_.initial(key)));
  }

  std::optional<std::vector<OpId>> order() {
    constexpr std::size_t kWidthMin = 2, kWidthMax = 128, kWider = 4, kGapsBack = 4;
    const auto impossible = [](const Gap& gap) { return gap.sum < 0 || gap.opens > gap.closes; };
    if (std::ranges::any_of(gaps_, impossible) || reserve_.size() > kDeltasMax || !list_open()) return std::nullopt;
    used_.emplace_back(reserve_.size());
    beams_.push_back({State()});
    std::size_t width = kWidthMin, failed_at = 0;
    while (beams_.size() <= gaps_.size()) {
      if (beams_.size() > failed_at) width = kWidthMin;
      if (steps_ > kStepsMin + kStepsOfGap * gaps_.size() + kWidthMax * adds_.size()) return std::nullopt;
      beams_.push_back(fill(gaps_[beams_.size() - 1], width));
      reservation_.add(sizeof(State) * beams_.back().size());
      if (!beams_.back().empty()) continue;
      if (width == kWidthMax) return std::nullopt;
      width *= kWider;
      failed_at = std::max(failed_at, beams_.size());
      beams_.resize(beams_.size() - std::min(beams_.size() - 1, kGapsBack * width));
    }
    return witness();
  }

 private:
  static constexpr std::size_t kBytesOfVector = 48, kDeltasMax = 256, kStepsMin = 1 << 21, kStepsOfGap = 4096, kAttemptsOfDraw = 16;

  struct Add {
    OpId op{};
    Sum delta = 0;
    Time call = 0, end = 0;
    std::uint64_t bit = 0;  // differs among those that are open together
  };
  struct Reserve {
    Sum delta = 0;
    std::vector<OpId> adds;  // by call
  };
  /// From one value that was read to the next.
  struct Gap {
    Sum sum = 0;
    Time opens = 0;   // the latest call of a read of a smaller value
    Time closes = 0;  // the earliest return of a read of this or a greater value
    Time stays = 0;   // `opens` of the next gap
    std::vector<OpId> reads;
  };
  struct State {
    double cost = 0;          // the sum taken from the reserve, and a surcharge for the last few of a delta
    std::uint64_t ahead = 0;  // the additions after `next` that were taken
    std::uint32_t next = 0;   // the first addition that was left for later
    std::uint32_t used = 0;   // in used_
    std::uint32_t parent = 0;

    [[nodiscard]] std::pair<double, std::uint32_t> rank() const { return {cost, ~next}; }
  };
  /// What is left for one call of choose(): subsets to try, and candidates to make without and with the reserve.
  struct Allowance {
    std::size_t subsets, exact, drawing;
  };

  [[nodiscard]] Sum number(ValueId value) const { return Sum{sign_} * *history_.value_at(value).as_int(); }

  void make_gaps(std::vector<OpId> reads, Sum value) {
    const auto rank = [&](OpId read) { return std::pair(number(history_.value(read)), history_.call(read)); };
    std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return rank(a) < rank(b); });
    Time latest = kBeforeAllTime;
    for (const OpId read : reads) {
      const Sum sum = rank(read).first - value;
      if (gaps_.empty() || sum != 0) gaps_.push_back({.sum = sum, .opens = latest, .closes = kNever});
      value += sum;
      gaps_.back().stays = latest = std::max(latest, history_.call(read));
      gaps_.back().closes = std::min(gaps_.back().closes, relations_.settled(read));
      gaps_.back().reads.push_back(read);
    }
    for (std::size_t i = gaps_.size(); i-- > 1;) gaps_[i - 1].closes = std::min(gaps_[i - 1].closes, gaps_[i].closes);
  }

  /// Sorts the additions by their return, and lists the later ones that are open at each. False if more than 64 are open at once.
  bool list_open() {
    std::ranges::stable_sort(adds_, [](const Add& a, const Add& b) { return a.end < b.end; });
    std::vector<Stay> stays;
    for (const Add& add : adds_) stays.push_back({add.call, std::min(add.end, kNever - 1)});
    const Timeline times(stays);
    if (times.slots > 64 || times.by_call.size() != adds_.size()) return false;
    std::vector<std::uint32_t> open;
    for (std::uint32_t i = 0, arrived = 0; i < adds_.size(); ++i) {
      adds_[i].bit = std::uint64_t{1} << times.slot[i];
      for (; arrived < times.arrived[i]; ++arrived) {
        open.insert(std::ranges::upper_bound(open, times.by_call[arrived]), times.by_call[arrived]);
      }
      open.erase(open.begin());
      open_.insert(open_.end(), open.begin(), open.end());
      open_begin_.push_back(open_.size());
    }
    open_begin_.push_back(open_.size());
    return reservation_.may_add(sizeof(std::uint32_t) * open_.size() + sizeof(Add) * adds_.size());
  }
  [[nodiscard]] std::span<const std::uint32_t> open_at(std::uint32_t next) const {
    return std::span(open_).subspan(open_begin_[next], open_begin_[next + 1] - open_begin_[next]);
  }

  std::vector<State> fill(const Gap& gap, std::size_t width) {
    candidates_.clear();
    for (std::uint32_t i = 0; i < beams_.back().size(); ++i) {
      stop_if_spent(&budget_);
      expand(gap, i, width);
    }
    std::ranges::stable_sort(candidates_, [](const auto& a, const auto& b) { return a.first.rank() < b.first.rank(); });
    std::vector<State> beam;
    for (const auto& [candidate, rest] : candidates_) {
      State state = candidate;
      std::vector<std::uint32_t> used = used_[state.used];
      draw(gap, rest, state, [&](std::size_t delta, std::uint32_t count, double) { used[delta] += count; });
      const auto same = [&](const State& other) {
        return other.ahead == state.ahead && other.next == state.next && used_[other.used] == used;
      };
      if (std::ranges::any_of(beam, same)) continue;
      if (rest != 0) {
        reservation_.add(kBytesOfVector + sizeof(std::uint32_t) * used.size());
        state.used = static_cast<std::uint32_t>(used_.size());
        used_.push_back(std::move(used));
      }
      beam.push_back(state);
      if (beam.size() == width) break;
    }
    return beam;
  }

  /// Makes candidates for the last few additions that may be the first one left.
  void expand(const Gap& gap, std::uint32_t parent, std::size_t width) {
    State state = beams_.back()[parent];
    state.parent = parent;
    starts_.clear();
    for (Sum rest = gap.sum; rest >= 0; ++state.next) {
      const Add* const add = state.next < adds_.size() ? &adds_[state.next] : nullptr;
      if (add != nullptr && (state.ahead & add->bit) != 0) {
        state.ahead ^= add->bit;
        continue;
      }
      if (add == nullptr || add->end >= gap.stays) starts_.emplace_back(state, rest);
      if (add == nullptr || add->call > gap.closes) break;
      rest -= add->delta;
    }
    steps_ += state.next - beams_.back()[parent].next;
    const std::size_t choices = std::min<std::size_t>(2 + width, 16);
    for (std::size_t i = starts_.size(); i-- > 0 && i + choices >= starts_.size();) {
      Allowance allowance{.subsets = 8 * width, .exact = choices, .drawing = choices / 2};
      choose(gap, starts_[i].first, starts_[i].second, open_at(starts_[i].first.next), allowance);
    }
  }

  /// Takes or leaves each of the open additions, and leaves the rest to the reserve.
  void choose(const Gap& gap, State state, Sum rest, std::span<const std::uint32_t> open, Allowance& allowance) {
    for (; !open.empty() && allowance.subsets > 0 && allowance.exact > 0; open = open.subspan(1)) {
      const Add& add = adds_[open.front()];
      if ((state.ahead & add.bit) != 0 || add.delta > rest || add.call > gap.closes) continue;
      State with = state;
      with.ahead |= add.bit;
      choose(gap, with, rest - add.delta, open.subspan(1), allowance);
    }
    std::size_t& wanted = rest == 0 ? allowance.exact : allowance.drawing;
    if (allowance.subsets == 0) return;
    --allowance.subsets;
    steps_ += 1 + reserve_.size() / 4;
    const auto pay = [&](std::size_t delta, std::uint32_t count, double left) {
      const auto largest = static_cast<double>(reserve_.front().delta);
      state.cost += count * (static_cast<double>(reserve_[delta].delta) + largest * (0.1 + 8 / ((left + 1) * (left + 1))));
    };
    if (wanted == 0 || !draw(gap, rest, state, pay)) return;
    --wanted;
    candidates_.emplace_back(state, rest);
  }

  /// Finds additions with this sum in the reserve, the largest first, because small ones fit into more gaps. Tells `take` the place of each
  /// delta, how many it takes, and how many are left. False if the sum is not reached.
  bool draw(const Gap& gap, Sum sum, const State& state, const auto& take) const {
    const Time horizon = std::min(gap.closes, state.next < adds_.size() ? adds_[state.next].end : kNever);
    std::size_t attempts = kAttemptsOfDraw;
    return draw_from(0, sum, used_[state.used], horizon, attempts, take);
  }

  /// Uses the deltas from the place `first` on. If the largest leave a remainder, as 5 does of 8 = 4 + 4, it backtracks.
  bool draw_from(std::size_t first, Sum sum, std::span<const std::uint32_t> used, Time horizon, std::size_t& attempts,
                 const auto& take) const {
    if (sum == 0) return true;
    for (std::size_t i = first; i < reserve_.size() && attempts > 0; ++i) {
      const Reserve& of = reserve_[i];
      if (of.delta > sum) continue;
      const auto unused = of.adds.begin() + used[i];
      const auto available = std::partition_point(unused, of.adds.end(), [&](OpId op) { return history_.call(op) <= horizon; }) - unused;
      for (auto count = static_cast<std::uint32_t>(std::min<Sum>(available, sum / of.delta)); count > 0 && attempts > 0; --count) {
        if (!draw_from(i + 1, sum - of.delta * count, used, horizon, attempts, take)) continue;
        take(i, count, static_cast<double>(available - count));
        return true;
      }
    }
    if (attempts > 0) --attempts;
    return false;
  }

  [[nodiscard]] std::vector<OpId> witness() const {
    std::vector<const State*> path(beams_.size(), &beams_.back().front());
    for (std::size_t i = path.size(); i-- > 1;) path[i - 1] = &beams_[i - 1][path[i]->parent];
    std::vector<OpId> order;
    std::vector<bool> taken(adds_.size());
    const auto take = [&](std::uint32_t add) {
      if (!taken[add]) order.push_back(adds_[add].op);
      taken[add] = true;
    };
    for (std::size_t i = 1; i < path.size(); ++i) {
      const State &before = *path[i - 1], &state = *path[i];
      for (std::uint32_t add = before.next; add < state.next; ++add) take(add);
      for (const std::uint32_t add : open_at(state.next)) {
        if ((state.ahead & adds_[add].bit) != 0) take(add);
      }
      for (std::size_t delta = 0; delta < reserve_.size(); ++delta) {
        order.insert(order.end(), reserve_[delta].adds.begin() + used_[before.used][delta],
                     reserve_[delta].adds.begin() + used_[state.used][delta]);
      }
      order.insert(order.end(), gaps_[i - 1].reads.begin(), gaps_[i - 1].reads.end());
    }
    for (std::uint32_t add = path.back()->next; add < adds_.size(); ++add) take(add);
    return with_zeros(std::move(order));
  }

  /// Each operation of the order can take effect at the latest call up to it, and an addition of 0 at its own call.
  [[nodiscard]] std::vector<OpId> with_zeros(std::vector<OpId> order) const {
    std::vector<AtTime> placed, scratch;
    for (const OpId op : order) {
      placed.push_back({std::max(history_.call(op), placed.empty() ? kBeforeAllTime : placed.back().at), static_cast<std::uint32_t>(op)});
    }
    for (const OpId op : zeros_) placed.push_back({history_.call(op), static_cast<std::uint32_t>(op)});
    sort_by_time(placed, scratch);
    order.clear();
    for (const AtTime& op : placed) order.push_back(static_cast<OpId>(op.what));
    return order;
  }

  const BaseRelations& relations_;
  const History& history_;
  int sign_;
  Budget& budget_;
  Reservation reservation_;
  std::vector<Add> adds_;         // the ok ones, by return
  std::vector<Reserve> reserve_;  // the others by delta, the largest first; each by call
  std::vector<OpId> zeros_;       // ok additions of 0, which fit anywhere
  std::vector<Gap> gaps_;
  std::size_t steps_ = 0;
  std::vector<std::uint32_t> open_;
  std::vector<std::size_t> open_begin_{0};
  std::vector<std::vector<State>> beams_;                   // before each gap
  std::vector<std::vector<std::uint32_t>> used_;            // how many of each delta of the reserve
  std::vector<std::pair<State, Sum>> starts_, candidates_;  // with what the gap still lacks
};

}  // namespace

std::optional<KeyFinding> one_way_counter(const BaseRelations& relations, KeyId key, Budget& budget) try {
  const History& history = relations.history();
  bool rises = false, falls = false, read = false;
  for (const OpId op : relations.on_key(key)) {
    read = read || history.kind(op) == Kind::read;
    const std::int64_t delta = history.kind(op) == Kind::add ? *history.value_at(history.value(op)).as_int() : 0;
    rises = rises || delta > 0;
    falls = falls || delta < 0;
  }
  if (!read || (rises && falls) || history.value_at(history.initial(key)).as_int() == nullptr) return std::nullopt;
  std::optional<std::vector<OpId>> order = OneWayCounter(relations, key, falls ? -1 : 1, budget).order();
  return order ? std::optional(KeyFinding::satisfied(*std::move(order))) : std::nullopt;
} catch (const LimitReached&) {
  return KeyFinding::unknown(budget.reason());
}

}  // namespace clio::linearizable
