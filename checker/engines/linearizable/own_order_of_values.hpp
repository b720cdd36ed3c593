#pragma once

#include <span>

#include "checker/engines/engine.hpp"

namespace clio::linearizable {

/// Searches for a linearization of one queue or stack that also respects each process's order. `by_real_time` is a linearization that
/// respects only real time. The search can prove a violation only if the values are distinct and no outcome is unknown.
/// Cost: O(n k) without backtracking, if each operation overlaps k others. Memory: O(n * processes).
[[nodiscard]] Finding own_order_of_values(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget);

/// Searches for a linearization of one queue that respects each process's order. The search also chooses which enqueue each dequeue belongs
/// to, so it accepts histories with repeated values and unknown outcomes. Never returns violated. `likely` gives the approximate time of
/// each operation.
[[nodiscard]] Finding own_order_of_pairs(const BaseRelations& relations, std::span<const std::uint32_t> likely, Budget& budget);

}  // namespace clio::linearizable
