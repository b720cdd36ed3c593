#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/causal/sources.hpp"

namespace clio::causal {

/// The order in which the replicas of a simulated store apply each other's writes. Each value corresponds to the model in parentheses.
enum class Replication : std::uint8_t {
  fifo,              ///< session order; the write that arrives last wins (pram)
  causal,            ///< causal order; the write that arrives last wins (causal)
  last_writer_wins,  ///< causal order; the write that was issued last wins (causal-convergent)
};

/// Tries to explain `read` by reordering `arrivals`, the operations that its replica has applied most recently. In the new order, the last
/// write of the read's key has the value that the read returned. The new order obeys `replication`, and the replica's earlier reads keep
/// their sources.
///
/// `arrivals` and the result list the latest operation first. A result of length n replaces the first n arrivals; it is empty if no order
/// was found. The work done is added to `steps`. Precondition: `replication` is not `last_writer_wins`.
[[nodiscard]] std::vector<OpId> reorder_arrivals(const Candidates& candidates, Replication replication, const Sources& sources, OpId read,
                                                 std::span<const OpId> arrivals, std::size_t& steps);

}  // namespace clio::causal
