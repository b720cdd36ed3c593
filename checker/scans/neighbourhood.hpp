#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/scans/expansion.hpp"

namespace clio::scans {

/// Returns a small part of the history around the scans listed in `misses`, as sorted ids. The part contains:
/// - the operations called from the first listed scan to the last, and `radius` more operations on each side, except for final scans;
/// - every write that an operation in the part may have read.
/// A violation found in the part, with `misses` expanded to reads, is also a violation in the whole history.
/// Precondition: the history is timed, and `misses` is not empty. Cost: O(operations + rows nearby).
[[nodiscard]] std::vector<OpId> neighbourhood(const History& history, const Ranges& ranges, std::span<const Miss> misses,
                                              std::size_t radius);

}  // namespace clio::scans
