#pragma once

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

struct FigureComparison {
  const CaseResult &before, &now;
  bool has_same_seeds = true;
  bool has_same_load = true;  ///< false if the workload or the faults differ; worse figures then do not fail the gate
};

/// Compares availability, latencies and message counts with those of the earlier gate (--base), using the seeds that both gates ran. A
/// figure has regressed if it got worse by more than its tolerance, and also by more than the random variation between runs. Regressions
/// are added to `result.weakenings`, which fails the gate. Other notable differences are added to `result.changes`.
///
/// Also compares the share of anomalous reads under each model. A difference there is only ever added to `result.changes`.
void compare_figures(const FigureComparison& cases, const Tolerances& tolerances, GateResult& result);

}  // namespace clio::gate
