#pragma once

#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::jepsen {

// For some updates, only the response shows which value was written. This file infers that value if the response was lost.

/// Fills in the operation `row` for a cas on a register whose values are [VERSION VALUE], as in Jepsen's etcd tests. In those tests, an
/// update is invoked with [nil VALUE], increments the version, and returns the new version. So a cas that completes with [3 [OLD NEW]]
/// expects [2 OLD] and writes [3 NEW].
void make_versioned_cas(std::optional<std::int64_t> version, ValueId old_value, ValueId new_value, HistoryBuilder& builder, Operation& row);

/// Assigns versions to the updates that got no response. Each gets a version that was observed but that no other update wrote, and the
/// update that was called first gets the lowest version. No other assignment could fit the history better, because these updates may take
/// effect at any time after their calls. Cost: O(n log n).
void settle_versions(std::vector<Operation>& rows, HistoryBuilder& builder);

/// Assigns values to the writes that were invoked with nil (the store chooses the value) and got no response. Each gets a value that was
/// read but that no other operation wrote, and the write that was called first gets the value that was read first. Returns the number of
/// writes that were assigned a value. Cost: O(n log n).
std::size_t settle_open_writes(std::vector<Operation>& rows, HistoryBuilder& builder);

}  // namespace clio::jepsen
