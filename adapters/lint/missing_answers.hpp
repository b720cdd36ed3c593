#pragma once

#include <optional>

#include "adapters/lint.hpp"

namespace clio {

/// The lint rule `missing-answers`: finds ok operations on a user-defined object whose results seem to be missing from the recording. The
/// checker would accept any result for them.
[[nodiscard]] std::optional<LintFinding> look_for_missing_answers(const History& history);

}  // namespace clio
