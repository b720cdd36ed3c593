// One element of a set is a register of one bit, so few states are possible at any moment. The sweep keeps them all, and lets open updates
// take effect whenever an operation returns (Lowe 2017, "just-in-time linearization"). Timed-out updates are only counted.
//
// Tested by tests/checker/evidence/element_story_test.cpp and tests/checker/evidence/planted_faults_test.cpp.

#include "checker/explain/objects/element_sweep.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

class ElementSweep {
 public:
  /// False if too many operations are open.
  bool call(std::size_t number, bool reads, bool present) {
    if (open_ == ~std::uint64_t{0}) return false;
    const std::uint64_t bit = bits_[number] = std::uint64_t{1} << static_cast<unsigned>(std::countr_one(open_));
    open_ |= bit;
    (reads ? reads_ : updates_)[present ? 1 : 0] |= bit;
    return true;
  }

  void call_timed_out(bool present) { ++timed_out_[present ? 1 : 0]; }

  /// Keeps the states in which the operation has taken effect. False if there are too many.
  bool respond(std::size_t number) {
    constexpr std::size_t kStatesMax = 2000;
    const std::uint64_t bit = bits_.extract(number).mapped();
    std::set<State> seen;
    std::vector<State> todo = std::move(states_), kept;
    while (!todo.empty() && seen.size() <= kStatesMax) {
      State state = todo.back();
      todo.pop_back();
      state.done |= reads_[state.present];
      if (!seen.insert(state).second) continue;
      if ((state.done & bit) != 0) {
        state.done &= ~bit;
        kept.push_back(state);
      } else {
        add_successors(state, todo);
      }
    }
    for (std::uint64_t* mask : {&open_, reads_.data(), &reads_[1], updates_.data(), &updates_[1]}) *mask &= ~bit;
    std::ranges::sort(kept, std::less());
    states_.clear();
    for (const State& state : kept) {
      const auto needs_fewer = [&](const State& other) {
        return other.present == state.present && other.done == state.done && other.used[1] <= state.used[1];
      };
      if (std::ranges::none_of(states_, needs_fewer)) states_.push_back(state);
    }
    return todo.empty();
  }

  [[nodiscard]] bool stuck() const { return states_.empty(); }

 private:
  struct State {
    std::size_t present = 0;
    std::uint64_t done = 0;             // the open operations that have taken effect
    std::array<std::size_t, 2> used{};  // timed-out removes and adds
    friend bool operator<(const State& a, const State& b) {
      return std::tie(a.present, a.done, a.used) < std::tie(b.present, b.done, b.used);
    }
  };

  void add_successors(const State& state, std::vector<State>& successors) const {
    for (std::size_t present = 0; present < 2; ++present) {
      for (std::uint64_t left = updates_[present] & ~state.done; left != 0; left &= left - 1) {
        successors.push_back({.present = present, .done = state.done | (left & ~(left - 1)), .used = state.used});
      }
      if ((reads_[present] & ~state.done) == 0 || state.used[present] == timed_out_[present]) continue;
      successors.push_back({.present = present, .done = state.done, .used = state.used});
      ++successors.back().used[present];
    }
  }

  std::vector<State> states_{State{}};
  std::map<std::size_t, std::uint64_t> bits_;  // of the open operations
  std::uint64_t open_ = 0;
  std::array<std::uint64_t, 2> reads_{}, updates_{};  // the open ones, for an absent and for a present element
  std::array<std::size_t, 2> timed_out_{};
};

}  // namespace

OpId first_wrong_read(const History& history, std::span<const Presence> operations, OpId left_out, Budget& budget) {
  std::vector<std::tuple<Time, bool, std::size_t>> events;  // when, whether it is a response, and of which operation
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const OpId op = operations[i].op;
    if (op == left_out) continue;
    events.emplace_back(history.call(op), false, i);
    if (history.status(op) == Status::ok) events.emplace_back(settled(history, op), true, i);
  }
  std::ranges::sort(events);
  ElementSweep sweep;
  for (const auto& [time, response, number] : events) {
    stop_if_spent(&budget);
    const auto [op, present] = operations[number];
    if (history.status(op) != Status::ok) {
      sweep.call_timed_out(present);
    } else if (!(response ? sweep.respond(number) : sweep.call(number, is_read(history, op), present))) {
      return kNoOp;
    }
    if (sweep.stuck()) return op;
  }
  return kNoOp;
}

}  // namespace clio
