#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::oracle {

/// The reference implementation of "Version order" in docs/semantics.md. Tries every possible version for each update without a version.
///
/// `writes` contains each transaction's last update of each key, if the update took effect. `sources` pairs each external read (a read that
/// does not observe its own transaction) with the write that it observed, or with kNoOp for the initial value. Returns the pairs of writes
/// whose order follows from the versions, or nullopt if no assignment of versions is consistent.
[[nodiscard]] std::optional<std::vector<std::pair<OpId, OpId>>> ordered_by_versions(const History& history, const std::vector<OpId>& writes,
                                                                                    const std::vector<std::pair<OpId, OpId>>& sources);

}  // namespace clio::oracle
