#pragma once

#include "checker/history/history.hpp"

namespace clio {

/// Returns an operation that suggests that the versions count each key's writes, and start again after a delete. Otherwise returns kNoOp.
/// Precondition: the object is a register, and the history has no scans. Cost: O(n).
[[nodiscard]] OpId find_restarted_version(const History& history);

}  // namespace clio
