#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::asynchronous {

/// Guesses which updates the reads of a user-defined object have seen. Each returned order contains the ok updates, followed by some reads
/// and the updates of unknown outcome that explain the results of those reads. A read appears in at most one order. A read whose result the
/// guess does not explain appears in none.
///
/// `view` is one of the transformed histories that define the model `eventual`. `updates` lists all updates of one key that may have taken
/// effect, in the order in which to try them. Throws LimitReached if the budget runs out.
[[nodiscard]] std::vector<std::vector<OpId>> greedy_orders(const History& view, std::span<const OpId> updates, std::span<const OpId> reads,
                                                           Budget& budget);

}  // namespace clio::asynchronous
