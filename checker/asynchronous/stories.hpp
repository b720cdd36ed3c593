#pragma once

#include <span>
#include <string>

#include "checker/history/history.hpp"
#include "checker/measures/least_staleness.hpp"
#include "checker/verdict.hpp"

// The sentences of the three rows. `elements`: those of a set or list that show the violation, sorted; otherwise empty.
namespace clio::asynchronous {

/// Sets the anomaly and the explanation of a violation of eventual. Of a queue, the operations are the lost enqueues or the wrong dequeue.
void tell_eventual(const History& history, std::span<const Value> elements, Counterexample& counterexample);

/// Likewise for one read of a counter that no additions explain in `view`.
void tell_impossible_sum(const History& history, const History& view, Counterexample& counterexample);

/// Rewrites an explanation that tells of the moved calls of bounded-staleness. `needed`: the bound that the counterexample needs.
void tell_too_stale(const History& history, const LeastStaleness& needed, Counterexample& counterexample);

/// How long `earlier` had certainly returned when `later` was called; 0 if it had not.
[[nodiscard]] Time age_of(const History& history, OpId earlier, OpId later);

}  // namespace clio::asynchronous
