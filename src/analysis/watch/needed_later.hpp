#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// Which operations of a linearizable history of registers have to be kept so that whatever follows is judged as if all had been. What
/// follows: operations called at `horizon` or later, and the ends of those that are `open` (running, or completed so recently that their
/// answer is not judged yet). Precondition: timed, without transactions. Cost: O(n log n).
[[nodiscard]] std::vector<bool> needed_later(const History& history, const std::vector<bool>& open, Time horizon);

}  // namespace clio::watch
