#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/limits.hpp"

namespace clio {

/// The reason why an interruptible search stopped.
enum class Search : std::uint8_t {
  found,      ///< an order exists
  exhausted,  ///< no order exists
  paused,     ///< the allowed steps are used up; the search can be resumed
  spent,      ///< a limit of the budget was reached
};

/// Depth-first search for an order that is built step by step. It keeps its own stack, because an order may have millions of steps.
///
/// `Order`, the order under construction, must provide:
///   void settle()                        takes the steps that need no choice, because they cannot rule out a solution;
///   bool complete()                      true if the order is a solution;
///   bool known()                         true if this state has been visited before;
///   void failed()                        (optional) called when this state is a dead end;
///   void list_moves(std::vector<Move>&)  appends the candidates for the next step, the likeliest first;
///   bool take(const Move&)               takes a step; returns false and changes nothing if the step is impossible;
///   std::size_t length()                 the number of steps taken;
///   void undo_to(std::size_t n)          undoes all steps after the first n.
template <class Move>
class Backtracking {
 public:
  /// Continues the search, and pauses after it has visited about `steps` more states.
  template <class Order>
  [[nodiscard]] Search run(Order& order, Budget& budget, std::uint64_t steps) {
    budget.begin_search();
    std::uint64_t visited = 0;
    // Enters the state that the last step led to. Returns true if the order is complete.
    const auto enter = [&](std::size_t base) {
      order.settle();
      if (order.complete()) return true;
      ++visited;
      if (order.known()) {
        order.undo_to(base);
        return false;
      }
      visits_.push_back({base, moves_.size(), moves_.size()});
      order.list_moves(moves_);
      return false;
    };
    if (!begun_) {
      begun_ = true;
      if (enter(0)) return Search::found;
    }
    while (!visits_.empty()) {
      if (budget.spent()) return Search::spent;
      if (visited >= steps) return Search::paused;
      Visit& visit = visits_.back();
      if (visit.next_move == moves_.size()) {
        if constexpr (requires { order.failed(); }) order.failed();
        order.undo_to(visit.base);
        moves_.resize(visit.moves);
        visits_.pop_back();
        continue;
      }
      const std::size_t base = order.length();
      if (order.take(moves_[visit.next_move++]) && enter(base)) return Search::found;
    }
    return Search::exhausted;
  }

  [[nodiscard]] std::size_t bytes() const { return moves_.capacity() * sizeof(Move) + visits_.capacity() * sizeof(Visit); }

 private:
  struct Visit {
    std::size_t base;              // length of the order before the step that led here
    std::size_t moves, next_move;  // this state's moves begin at moves_[moves]; next_move is the next one to try
  };
  std::vector<Move> moves_;
  std::vector<Visit> visits_;
  bool begun_ = false;
};

}  // namespace clio
