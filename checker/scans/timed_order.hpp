#pragma once

#include <cstddef>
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
  bool has_few_faults = false;             ///< without an order: there is one if the answers of a few scans are ignored
};

/// Looks for one order that keeps real time and session order, and gives every recorded answer on whole states. A timed-out
/// compare-and-set in it found what it expected. Finding none proves nothing. Precondition: the history is timed.
/// Where it is stuck, it ignores the scans in its way and goes on, up to `faults_max` times.
[[nodiscard]] TimedOrder find_timed_order(const BaseRelations& relations, const Ranges& ranges, Budget& budget, std::size_t faults_max = 0);

}  // namespace clio::scans
