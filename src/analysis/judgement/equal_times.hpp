#pragma once

#include <optional>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Warns if a violation depends on the order of two lines of one process that have the same times. Sorting a log may have swapped them.
[[nodiscard]] std::optional<Warning> warning_on_equal_times(const History& history, const Verdict& verdict);

}  // namespace clio
