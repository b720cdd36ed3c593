#pragma once

#include <string>

#include "src/testing/gate/run.hpp"

namespace clio::gate {

/// Builds the Symptom for a finding of the run. If the finding is a violation of a model, checks the history again to identify the anomaly.
[[nodiscard]] Symptom symptom_of(const run::Finding& finding, const Run& run, const Case& one, const Config& config);

/// Separates a run's known failures from its new failures. Call it after the run's models have been checked.
/// - New failures are added to `run.symptoms`.
/// - For known failures, the names of the matching entries are added to `run.known`. `run.excused` records what each entry matched.
/// Returns a sentence about the first known failure, or an empty string if there is none. Sets `run.quoted` to refer to that failure.
std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin);

}  // namespace clio::gate
