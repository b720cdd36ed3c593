#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Returns a minimal counterexample to a session guarantee on a counter. It is not yet validated.
/// Precondition: the model is read-your-writes or monotonic-reads (judged_by_bounds()), and the history violates it. Cost: O(n log n).
[[nodiscard]] Counterexample counterexample_of_count(const History& history, const Model& model);

}  // namespace clio
