#pragma once

#include <span>

#include "checker/engines/engine.hpp"

namespace clio::linearizable {

/// Looks for a linearization of one queue or stack that also keeps each process's order, starting from a linearization by real time alone.
/// It decides the key if the values are distinct and no outcome is unknown. Otherwise it answers satisfied or unknown.
/// Cost: O(n k) without backtracking, where k operations overlap each one. Memory: O(n * processes).
[[nodiscard]] Finding own_order_of_values(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget);

/// The same for a queue in which the enqueue of each dequeue has to be found too. Never answers violated.
/// `likely`: by operation, about when it happened.
[[nodiscard]] Finding own_order_of_pairs(const BaseRelations& relations, std::span<const std::uint32_t> likely, Budget& budget);

}  // namespace clio::linearizable
