#pragma once

#include "src/testing/search/shrink_budget.hpp"

namespace clio::run {

/// A run that is drawn, and fails.
struct FailingDraw {
  Scenario scenario;
  Trial trial;
};

/// Looks for a run that fails in the same way, in the same world, with fewer rounds. It ends with the budget's phase. Precondition: the
/// scenario's calls come on demand.
[[nodiscard]] FailingDraw with_fewer_rounds(const Subject& subject, FailingDraw failing, const ShrinkOptions& options,
                                            ShrinkBudget& budget);

}  // namespace clio::run
