#pragma once

#include <functional>
#include <string>

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

/// The runs of one case in two results.
struct CaseComparison {
  /// The probabilities with which the comparison of each part may report a regression by chance.
  struct Levels {
    double figures = 0, models = 0, known = 0;
  };
  const CaseResult &before, &now;
  Levels levels;
  bool has_same_seeds = true;
  bool has_same_load = true;  ///< false if the workload or the faults differ; worse figures then do not fail the gate
  /// Lists a difference that does not fail the gate. The text omits the case's name.
  std::function<void(const std::string& text)> changed;
  /// Reports a regression, with the run that shows it best.
  std::function<void(const std::string& text, const ShownBy& run)> regressed;
};

/// Compares availability, latencies, message counts and staleness, using the seeds that both gates ran. A figure has regressed if it got
/// worse by more than its tolerance, and significantly. A changed share of anomalous reads is only listed.
void compare_figures(const CaseComparison& cases, const Tolerances& tolerances);

/// Compares how often the models outside `keeps` are violated. A model has regressed if the base never violated it, and it is now violated
/// significantly often.
void compare_models(const CaseComparison& cases);

/// Reports the known failures that occur significantly more often.
void compare_known_runs(const CaseComparison& cases);

}  // namespace clio::gate
