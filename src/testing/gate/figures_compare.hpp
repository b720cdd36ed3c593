#pragma once

#include "src/testing/gate/result.hpp"

namespace clio::gate {

struct FigureComparison {
  const CaseResult &before, &now;
  bool has_same_seeds = true;
  bool has_same_load = true;  ///< else no figure is a weakening
};

/// Compares availability, latencies and messages over the seeds that both have run, and adds to the weakenings and changes of `result`.
/// A figure is a weakening if it is worse by more than its margins, and by more than the spread of the runs explains.
void compare_figures(const FigureComparison& cases, const Tolerances& tolerances, GateResult& result);

}  // namespace clio::gate
