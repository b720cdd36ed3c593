#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Returns a minimal counterexample to a session guarantee on a counter. It is not yet validated.
/// Precondition: judged_by_bounds(), and the history violates the model. O(n log n).
[[nodiscard]] Counterexample counterexample_of_count(const History& history, const Model& model);

}  // namespace clio
