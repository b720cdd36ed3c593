#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::asynchronous {

/// Guesses which updates each read of a user-defined object has seen, to avoid trying every subset. Returns several serial orders, because
/// different replicas may have seen different updates. Each order starts with the ok updates and continues with some of the reads. Updates
/// of unknown outcome are inserted before a read if they are needed to explain its result. Each read appears in one order, or in none if
/// the guess fails for that read.
///
/// `view` is one of the transformed histories that define the model `eventual`. `updates` lists all updates of one key that may have taken
/// effect, in the order in which to try them. Throws LimitReached if the budget runs out.
[[nodiscard]] std::vector<std::vector<OpId>> greedy_orders(const History& view, std::span<const OpId> updates, std::span<const OpId> reads,
                                                           Budget& budget);

}  // namespace clio::asynchronous
