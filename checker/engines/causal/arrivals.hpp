#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/causal/sources.hpp"

namespace clio::causal {

/// How the replicas of a simulated store apply the writes of others.
enum class Replication : std::uint8_t {
  fifo,              ///< in the order of each session, and the write that arrives last wins: pram
  causal,            ///< in causal order, and the write that arrives last wins: causal
  last_writer_wins,  ///< in causal order, and the write that was made last wins: causal-convergent
};

/// Looks for a write that fits `read` among the latest operations that its replica has applied, and for another order of these in which
/// that write is the last of its key. The new order keeps what `replication` demands, and the replica's earlier reads keep their sources.
///
/// `arrivals` and the result list the latest operation first. The result replaces as many arrivals as it has; it is empty if no order was
/// found. The work done is added to `steps`. Precondition: the write that arrives last wins.
[[nodiscard]] std::vector<OpId> reorder_arrivals(const Candidates& candidates, Replication replication, const Sources& sources, OpId read,
                                                 std::span<const OpId> arrivals, std::size_t& steps);

}  // namespace clio::causal
