#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/scans/expansion.hpp"

namespace clio::scans {

/// Returns the operations near `misses` (keys that scans did not return), sorted. These are the operations that were called within `radius`
/// operations of the misses, and every possible source of their reads. If this subset violates a model once these misses are expanded to
/// reads, so does the whole history.
/// Precondition: the history is timed, and there is a miss. Cost: O(operations + rows nearby).
[[nodiscard]] std::vector<OpId> neighbourhood(const History& history, const Ranges& ranges, std::span<const Miss> misses,
                                              std::size_t radius);

}  // namespace clio::scans
