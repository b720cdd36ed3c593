#pragma once

#include <string>

#include "src/testing/gate/run.hpp"

namespace clio::gate {

/// A finding of this run, or the violation of one of its violated models.
[[nodiscard]] Symptom symptom_of(const run::Finding& finding, const Run& run, const Case& one, const Config& config);

/// Sorts what is wrong with a run whose models are decided. What a known failure matches is taken out, and noted in `run.known` and
/// `run.excused`. The rest becomes `run.symptoms`. Returns a sentence about the first known one, or an empty one, and
/// sets `run.quoted` to go with it.
std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin);

}  // namespace clio::gate
