#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/causal/sources.hpp"

namespace clio::causal {

/// The order in which the replicas of a simulated store apply each other's writes. The resulting consistency model is in parentheses.
enum class Replication : std::uint8_t {
  fifo,              ///< session order; the write that arrives last wins (pram)
  causal,            ///< causal order; the write that arrives last wins (causal)
  last_writer_wins,  ///< causal order; the write that was issued last wins (causal-convergent)
};

/// Tries to make a simulated replica return the recorded value for `read`, by changing the order in which recent operations arrived there.
/// The new order obeys `replication`, and does not change the source of any earlier read.
///
/// `arrivals` lists the recent operations, latest first. The result is a permutation of a prefix of `arrivals`, and replaces that prefix.
/// It is empty if no order was found. The work done is added to `steps`. Precondition: `replication` is not `last_writer_wins`.
[[nodiscard]] std::vector<OpId> reorder_arrivals(const Candidates& candidates, Replication replication, const Sources& sources, OpId read,
                                                 std::span<const OpId> arrivals, std::size_t& steps);

}  // namespace clio::causal
