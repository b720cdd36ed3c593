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

/// Returns, for each invocation, its first operation in the history, or kNoOp. The two cannot be matched by index: a transaction has
/// several operations, and an invocation has none if it is outside the part of the history that was checked, or is an `assign` of the kafka
/// workload. `microsecond` is one microsecond in the history's time unit. Precondition: the invocations are sorted by time, and the history
/// is timed.
[[nodiscard]] std::vector<OpId> operations_of_invocations(const std::vector<TracedInvocation>& invocations, const History& history,
                                                          Time microsecond);

}  // namespace clio
