#pragma once

#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// An `invoked` event of a Maelstrom run, on the clock of its history.
struct TracedInvocation {
  Time at = 0;
  std::uint64_t worker = 0;
};

/// For each invocation, the first operation that the history has of it, or kNoOp. An invocation may be several operations (a transaction)
/// or none (a slice of the history, kafka's assign), so its number is no id. `microsecond` is in steps of the history's time.
/// Precondition: the invocations are sorted by time, and the history is timed.
[[nodiscard]] std::vector<OpId> operations_of_invocations(const std::vector<TracedInvocation>& invocations, const History& history,
                                                          Time microsecond);

}  // namespace clio
