#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::oracle {

/// The reference implementation of "Version order" in docs/semantics.md. Derives the order of the writes from their version numbers, as
/// pairs (earlier, later). Returns nullopt if the versions are contradictory. If an update has no version, tries every possible version.
///
/// `writes` lists the updates that took effect. If a transaction updated a key several times, only its last update is listed. `sources`
/// pairs each read with the write that it observed (kNoOp for the initial value), but omits reads of a transaction's own writes.
[[nodiscard]] std::optional<std::vector<std::pair<OpId, OpId>>> ordered_by_versions(const History& history, const std::vector<OpId>& writes,
                                                                                    const std::vector<std::pair<OpId, OpId>>& sources);

}  // namespace clio::oracle
