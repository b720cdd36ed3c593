#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::asynchronous {

/// Guesses which updates the reads of a user's object have seen. Each order holds the ok updates, then some reads with the unknown updates
/// that they need. A read is in at most one order, and in none if the guess fails for it.
///
/// `view` is one of eventual's changed histories. `updates` are all that take part on one key, in the order in which they are tried.
/// Throws LimitReached once the budget is spent.
[[nodiscard]] std::vector<std::vector<OpId>> greedy_orders(const History& view, std::span<const OpId> updates, std::span<const OpId> reads,
                                                           Budget& budget);

}  // namespace clio::asynchronous
