#pragma once

#include <span>

#include "checker/engines/engine.hpp"

namespace clio::linearizable {

/// Searches for a linearization of one queue or stack that also respects each process's order. `by_real_time` is a linearization that
/// respects only real time. The search can prove a violation only if the values are distinct and no outcome is unknown.
/// Cost: O(n k) without backtracking, if each operation overlaps k others. Memory: O(n * processes).
[[nodiscard]] Finding own_order_of_values(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget);

/// Like own_order_of_values(), for a queue with repeated values or unknown outcomes, where the search must also match each dequeue with an
/// enqueue. Never returns violated. `likely` gives the approximate time of each operation.
[[nodiscard]] Finding own_order_of_pairs(const BaseRelations& relations, std::span<const std::uint32_t> likely, Budget& budget);

}  // namespace clio::linearizable
