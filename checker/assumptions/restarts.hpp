#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::versions {

/// True if real time or session order puts `a` before `b`.
[[nodiscard]] bool surely_precedes(const History& history, OpId a, OpId b);

/// By key: true if its versions may count its writes, and start again after a delete, as etcd's `version` does. Such a key has a delete,
/// and a write that may begin a second count. No key may have a version that its writes cannot have counted. Cost: O(n).
[[nodiscard]] std::vector<bool> keys_that_may_restart(const History& history);

/// Returns one of the operations that has a version and may follow a delete of one of these keys, or kNoOp.
[[nodiscard]] OpId first_after_restart(const History& history, const std::vector<bool>& may_restart, std::span<const OpId> operations);

}  // namespace clio::versions
