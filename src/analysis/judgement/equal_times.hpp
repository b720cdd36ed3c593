#pragma once

#include <optional>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Warns if the violation may exist only because the user sorted the file after recording it. Sorting can swap two operations of one
/// process that have identical times, so the function warns if swapping such a pair removes the violation.
[[nodiscard]] std::optional<Warning> warning_on_equal_times(const History& history, const Verdict& verdict);

}  // namespace clio
