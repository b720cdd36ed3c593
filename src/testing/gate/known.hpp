#pragma once

#include <string>

#include "src/testing/gate/run.hpp"

namespace clio::gate {

/// Builds the Symptom for `finding`, which is either one of the run's findings or the violation of a model in `run.violated`.
[[nodiscard]] Symptom symptom_of(const run::Finding& finding, const Run& run, const Case& one, const Config& config);

/// Separates a run's known failures from its new failures. Call it after the run's models have been checked. Findings and violations that
/// match a `known` entry are moved to `run.known` and `run.excused`, and the rest become `run.symptoms`. Returns a sentence that describes
/// the first known failure, and stores that failure's finding in `run.quoted`. Returns an empty string if no entry matches.
std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin);

}  // namespace clio::gate
