#pragma once

#include <optional>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio::scans {

/// Finds the first scan whose result no state of the store could produce. Such a result violates every model. It has a duplicate key, a row
/// outside the range or predicate, or more rows than the limit. Cost: O(rows log rows).
[[nodiscard]] std::optional<Counterexample> impossible_answer(const History& history);

}  // namespace clio::scans
