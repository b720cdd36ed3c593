#pragma once

#include <vector>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// The models that a course asks about, if the history was typed as a diagram of single operations or as a schedule. Otherwise none.
[[nodiscard]] std::vector<const Model*> models_of_an_exercise(const History& history);

/// What a student should know beside the verdicts: that a diagram's layout may have decided linearizable, or that serializable differs
/// from the textbooks' models on this schedule.
[[nodiscard]] std::vector<Warning> warnings_on_an_exercise(const Judgement& judgement, const Limits& limits);

}  // namespace clio
