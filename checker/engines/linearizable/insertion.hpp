#pragma once

#include <optional>
#include <vector>

#include "checker/engines/linearizable/object_problem.hpp"

namespace clio::linearizable {

/// Searches for a linearization by taking the operations in the order in which they returned, and inserting each one at a position where it
/// fits. If an operation fits nowhere, a few other operations are moved. This works for any object and most linearizable histories. Returns
/// `nullopt` if it fails, which does not prove a violation. Cost: usually about one call of the specification per operation, and at most a
/// constant number on average (insertion.cpp).
[[nodiscard]] std::optional<std::vector<OpId>> order_by_insertion(const ObjectProblem& problem, Budget& budget);

}  // namespace clio::linearizable
