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
  std::optional<std::vector<OpId>> order;  ///< each transaction is represented by its first operation
  std::vector<Miss> obstacles;             ///< if no order was found: a few keys, missing from scans, that blocked the search; sorted
  bool has_few_faults = false;             ///< if no order was found: true if ignoring the results of a few scans yields an order
};

/// Searches for an order of the transactions that respects real time and session order, and that explains every recorded result. Failing to
/// find an order proves nothing. The order includes a timed-out compare-and-set only at a position where its comparison succeeds.
///
/// A search that is blocked by scans may ignore their results and continue, up to `faults_max` times. If it completes only in this way, it
/// sets `has_few_faults` instead of returning an order. Precondition: the history is timed.
[[nodiscard]] TimedOrder find_timed_order(const BaseRelations& relations, const Ranges& ranges, Budget& budget, std::size_t faults_max = 0);

}  // namespace clio::scans
