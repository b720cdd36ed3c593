#pragma once

#include <optional>
#include <span>

#include "checker/explain/story.hpp"
#include "checker/history/history.hpp"
#include "checker/measures/least_staleness.hpp"

// Explains violations of the models `regular`, `bounded-staleness` and `eventual`. `history` is the recorded history, and `operations` is
// the counterexample.
namespace clio::asynchronous {

/// Explains a violation of `eventual`. For a set or list, `elements` contains the elements that show the violation, sorted. For other
/// objects, `elements` is empty. For a queue, `operations` are the lost enqueues or the wrong dequeue.
[[nodiscard]] Story story_of_eventual(const History& history, std::span<const OpId> operations, std::span<const Value> elements);

/// Explains a counter read that returned an impossible sum: no combination of the additions that `view` allows adds up to its result.
[[nodiscard]] Story story_of_impossible_sum(const History& history, const History& view, OpId read);

/// Describes the stalest read (`needed.read`) and the operation that it missed. Returns nullopt if either operation cannot be identified.
[[nodiscard]] std::optional<Story> story_of_late_read(const History& history, std::span<const OpId> operations,
                                                      const LeastStaleness& needed);

/// Extends a story with the staleness bound, and with how stale the read actually was.
[[nodiscard]] Story with_bound(const History& history, const LeastStaleness& needed, Story story);

/// Returns the minimum time between the return of `earlier` and the call of `later`, or 0 if `earlier` does not precede `later`.
[[nodiscard]] Time age_of(const History& history, OpId earlier, OpId later);

}  // namespace clio::asynchronous
