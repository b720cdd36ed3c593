#pragma once

#include "src/testing/search/shrink_budget.hpp"

namespace clio::run {

/// A failing run whose operations and faults are generated from its seed.
struct FailingDraw {
  Scenario scenario;
  Trial trial;
};

/// Searches for a run that fails in the same way with fewer rounds, using the same fault profile, or with a listed schedule that has no
/// rounds. The search stops when the current phase of `budget` is used up. Precondition: the run generates its operations during its rounds
/// (Scenario::calls_on_demand()).
[[nodiscard]] FailingDraw with_fewer_rounds(const Subject& subject, FailingDraw failing, const ShrinkOptions& options,
                                            ShrinkBudget& budget);

}  // namespace clio::run
