#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// Marks the operations of a linearizable register history that a future verdict may depend on. The others can be dropped safely, provided
/// that no operation added later has a call time before `horizon`. `open` marks the operations that are still running or whose results have
/// not been checked yet.
/// Precondition: the history is timed and has no transactions. Cost: O(n log n).
[[nodiscard]] std::vector<bool> needed_later(const History& history, const std::vector<bool>& open, Time horizon);

}  // namespace clio::watch
