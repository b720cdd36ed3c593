#pragma once

#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// An `invoked` event in the trace of a Maelstrom run. Its time uses the same clock as the run's history.
struct TracedInvocation {
  Time at = 0;
  std::uint64_t worker = 0;
};

/// Matches the trace's invocations to the history's operations. Entry i of the result is the operation that invocations[i] began. For a
/// transaction, that is its first operation. The entry is kNoOp if the invocation is outside the checked part of the history, or is an
/// `assign` of the kafka workload. `microsecond` is one microsecond in the history's time unit.
/// Precondition: the invocations are sorted by time, and the history is timed.
[[nodiscard]] std::vector<OpId> operations_of_invocations(const std::vector<TracedInvocation>& invocations, const History& history,
                                                          Time microsecond);

}  // namespace clio
