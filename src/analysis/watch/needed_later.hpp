#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// Returns which operations of a linearizable register history must be kept. Dropping the others cannot change the verdict, however the
/// history continues. The history may continue with operations called at `horizon` or later, and with the completions of the `open`
/// operations. An operation is open if it is still running, or if its result has not been checked yet.
/// Precondition: the history is timed and has no transactions. Cost: O(n log n).
[[nodiscard]] std::vector<bool> needed_later(const History& history, const std::vector<bool>& open, Time horizon);

}  // namespace clio::watch
