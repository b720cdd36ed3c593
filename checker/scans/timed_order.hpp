#pragma once

#include <optional>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/scans/expansion.hpp"
#include "checker/scans/ranges.hpp"

namespace clio::scans {

struct TimedOrder {
  std::optional<std::vector<OpId>> order;  ///< it names transactions by their first operations
  std::vector<Miss> obstacles;             ///< without an order: a few misses that stopped the search where it got furthest, sorted
};

/// Looks for one order that keeps real time and session order, and gives every recorded answer on whole states. A timed-out
/// compare-and-set in it found what it expected. Finding none proves nothing. Precondition: the history is timed.
[[nodiscard]] TimedOrder find_timed_order(const BaseRelations& relations, const Ranges& ranges, Budget& budget);

}  // namespace clio::scans
