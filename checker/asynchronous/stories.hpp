#pragma once

#include <optional>
#include <span>

#include "checker/explain/story.hpp"
#include "checker/history/history.hpp"
#include "checker/measures/least_staleness.hpp"

// The stories of the three rows. `history` is the history as it was recorded, and `operations` are those of the counterexample.
namespace clio::asynchronous {

/// A violation of eventual. `elements`: those of a set or list that show it, sorted; otherwise empty. Of a queue, the operations are the
/// lost enqueues or the wrong dequeue.
[[nodiscard]] Story story_of_eventual(const History& history, std::span<const OpId> operations, std::span<const Value> elements);

/// A read of a counter that no additions explain in `view`.
[[nodiscard]] Story story_of_impossible_sum(const History& history, const History& view, OpId read);

/// The read that needs the bound `needed`, and the operation that it missed. Nothing if they are not known.
[[nodiscard]] std::optional<Story> story_of_late_read(const History& history, std::span<const OpId> operations,
                                                      const LeastStaleness& needed);

/// Adds to a story what the bound of bounded-staleness is, and how far it falls short.
[[nodiscard]] Story with_bound(const History& history, const LeastStaleness& needed, Story story);

/// How long `earlier` had certainly returned when `later` was called; 0 if it had not.
[[nodiscard]] Time age_of(const History& history, OpId earlier, OpId later);

}  // namespace clio::asynchronous
