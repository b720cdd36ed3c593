#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::oracle {

/// Reads the section "Version order" of docs/semantics.md literally: it tries every version for each update that has none.
///
/// `writes` are the effective updates that are the last of their key in their transaction. `sources` pairs each external read with its
/// source, which is kNoOp for the initial value. Returns the pairs of writes that the versions order, or nothing if no versions fit.
[[nodiscard]] std::optional<std::vector<std::pair<OpId, OpId>>> ordered_by_versions(const History& history, const std::vector<OpId>& writes,
                                                                                    const std::vector<std::pair<OpId, OpId>>& sources);

}  // namespace clio::oracle
