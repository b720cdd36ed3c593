#pragma once

#include <cstdint>

#include "checker/check.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The result of checking whether a run reproduces the finding of another run.
struct Trial {
  enum class Outcome : std::uint8_t {
    fails,   ///< the run fails in the same way
    passes,  ///< the run does not have that failure
    unknown  ///< the run could not be executed or checked, or it violates the model with a different anomaly
  };
  Outcome outcome = Outcome::unknown;
  RunRecord record = {};
  Finding finding = {};                     ///< the finding as it appears in this run, if the outcome is `fails`
  std::vector<std::size_t> explained = {};  ///< those of the finding's calls that the violation's explanation names, sorted
};

/// Checks whether `record` reproduces `wanted`. If `wanted` is a violation, the run's history is checked with `options`.
[[nodiscard]] Trial trial_of(const Subject& subject, RunRecord record, const Finding& wanted, CheckOptions options);

/// Executes a run without saving its files, and checks whether it reproduces `wanted`.
[[nodiscard]] Trial::Outcome outcome_of(const Subject& subject, const Scenario& scenario, const Finding& wanted, Site site,
                                        const CheckOptions& options);

/// True if the counterexample's anomaly has one of these ids.
[[nodiscard]] bool is_one_of(const Counterexample& counterexample, const std::vector<std::string>& anomalies);

/// Returns the finding that reports a violation of this model.
[[nodiscard]] Finding violation_of(const Model& model);

}  // namespace clio::run
