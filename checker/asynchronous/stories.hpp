#pragma once

#include <optional>
#include <span>

#include "checker/explain/story.hpp"
#include "checker/history/history.hpp"
#include "checker/measures/least_staleness.hpp"

// Explains violations of the models `regular`, `bounded-staleness` and `eventual`. `history` is the recorded history, and `operations` is
// the counterexample.
namespace clio::asynchronous {

/// Explains a violation of `eventual`. For a set or list, `elements` lists the elements involved, sorted; for other objects it is empty.
/// For a queue, `operations` are the enqueues of the lost values, or the dequeue that returned a wrong value.
[[nodiscard]] Story story_of_eventual(const History& history, std::span<const OpId> operations, std::span<const Value> elements);

/// Explains a counter read that returned an impossible sum: no combination of the additions that `view` allows adds up to its result.
[[nodiscard]] Story story_of_impossible_sum(const History& history, const History& view, OpId read);

/// Describes the stalest read (`needed.read`) and the earlier operation that its result fails to reflect. Returns nullopt if either
/// operation cannot be identified.
[[nodiscard]] std::optional<Story> story_of_late_read(const History& history, std::span<const OpId> operations,
                                                      const LeastStaleness& needed);

/// Extends a story with the staleness bound, and with how stale the stalest read (`needed.read`) actually was.
[[nodiscard]] Story with_bound(const History& history, const LeastStaleness& needed, Story story);

/// Returns the time from the return of `earlier` to the call of `later`, minus the clock uncertainty. Returns 0 if `earlier` does not
/// precede `later` in real time.
[[nodiscard]] Time age_of(const History& history, OpId earlier, OpId later);

}  // namespace clio::asynchronous
