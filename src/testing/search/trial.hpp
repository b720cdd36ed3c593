#pragma once

#include <cstdint>

#include "checker/check.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// A run, held against the finding of another one.
struct Trial {
  enum class Outcome : std::uint8_t {
    fails,   ///< in the same way
    passes,  ///< it does not
    unknown  ///< it could not be made or judged, or it violates the model as another anomaly
  };
  Outcome outcome = Outcome::unknown;
  RunRecord record = {};
  Finding finding = {};  ///< as this run has it, if it fails
};

/// Looks for `wanted` in a run. A violation is looked for in its history, within `options`.
[[nodiscard]] Trial trial_of(const Subject& subject, RunRecord record, const Finding& wanted, CheckOptions options);

/// Makes a run that leaves no files, and looks for `wanted` in it.
[[nodiscard]] Trial::Outcome outcome_of(const Subject& subject, const Scenario& scenario, const Finding& wanted, Site site,
                                        const CheckOptions& options);

/// Whether its anomaly has one of these ids.
[[nodiscard]] bool is_one_of(const Counterexample& counterexample, const std::vector<std::string>& anomalies);

/// The finding that a model is violated.
[[nodiscard]] Finding violation_of(const Model& model);

}  // namespace clio::run
