#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/scans/expansion.hpp"

namespace clio::scans {

/// The operations that were called at most `radius` operations before or after these misses, and every possible source of what they
/// read, sorted. So what violates a model in them with these misses violates it in the whole history.
/// Precondition: the history is timed, and there is a miss. Cost: O(operations + rows nearby).
[[nodiscard]] std::vector<OpId> neighbourhood(const History& history, const Ranges& ranges, std::span<const Miss> misses,
                                              std::size_t radius);

}  // namespace clio::scans
