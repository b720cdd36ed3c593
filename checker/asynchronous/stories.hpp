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

/// The first sentence of an explanation of bounded-staleness. `needed` is the least bound of the counterexample.
[[nodiscard]] std::string too_stale(const History& history, const LeastStaleness& needed);

}  // namespace clio::asynchronous
