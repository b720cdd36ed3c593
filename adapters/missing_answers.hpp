#pragma once

#include <optional>

#include "adapters/lint.hpp"

namespace clio {

/// The rule `missing-answers` of lint: ok operations on a user's object that seem to have lost their answers, so that any answer is right.
[[nodiscard]] std::optional<LintFinding> look_for_missing_answers(const History& history);

}  // namespace clio
