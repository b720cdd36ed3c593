#pragma once

#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::jepsen {

// For some updates, only the response shows which value was written. If the response was lost, the functions below infer the value.

/// Fills in the operation `row` for a cas on a register whose values are [VERSION VALUE], as in Jepsen's etcd tests. An update is invoked
/// with [nil VALUE], and `version` is the version that the cas returned, if known. Every update increments the version, so a cas from OLD
/// to NEW that returned version 3 expects [2 OLD] and writes [3 NEW].
void make_versioned_cas(std::optional<std::int64_t> version, ValueId old_value, ValueId new_value, HistoryBuilder& builder, Operation& row);

/// Infers the versions written by updates that got no response. For example, if a client read [3 x] and no ok update wrote [3 x], a
/// timed-out write of x gets version 3. If several writes of x timed out, earlier calls get lower versions. This choice cannot cause a
/// false violation, because a timed-out update may take effect at any time after its call. Cost: O(n log n).
void settle_versions(std::vector<Operation>& rows, HistoryBuilder& builder);

/// In some tests, a write is invoked with nil and the store chooses the value. If such a write got no response, this function infers its
/// value from the reads. The candidates are the values that were read but have no known writer. The earliest write gets the candidate that
/// was read first, and so on. Returns the number of writes that got a value. Cost: O(n log n).
std::size_t settle_open_writes(std::vector<Operation>& rows, HistoryBuilder& builder);

}  // namespace clio::jepsen
