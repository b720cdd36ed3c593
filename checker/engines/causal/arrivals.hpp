#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/engines/causal/lazy_store.hpp"

namespace clio::causal {

/// Looks for a write that fits `read` among the latest operations that its replica has applied, and for another order of these in which
/// that write is the last of its key. The new order keeps what `replication` demands, and the replica's earlier reads keep their sources.
///
/// `arrivals` and the result list the latest operation first. The result replaces as many arrivals as it has; it is empty if no order was
/// found. The work done is added to `steps`. Precondition: the write that arrives last wins.
[[nodiscard]] std::vector<OpId> reorder_arrivals(const Candidates& candidates, Replication replication, const Sources& sources, OpId read,
                                                 std::span<const OpId> arrivals, std::size_t& steps);

}  // namespace clio::causal
