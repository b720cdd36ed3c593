#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/explain/headline.hpp"
#include "checker/explain/story.hpp"
#include "checker/minimise/shrink.hpp"

// The additional functions that are needed to explain violations in a history with Header::version_order.
namespace clio {

/// Explains two updates that have the same version but different values, or a read whose value does not match its version. Returns nullopt
/// if the history has neither. The story's `shown` operations prove that every model is violated.
[[nodiscard]] std::optional<Story> story_of_contradictory_versions(const History& history);

/// Removes unnecessary operations from a core, as shrink() does. shrink() keeps every write of a value that was read. This function may
/// remove such a write if the versions show that the read did not see it.
[[nodiscard]] Shrunk shrink_by_versions(const History& history, const Model& model, std::vector<OpId> core, const Decide& decide,
                                        Budget& budget);

/// A minimal core may lack the update that shows that a later one changed something. Saved on its own, it would then pass. This function
/// adds that update, and shrinks again.
[[nodiscard]] Shrunk with_missed_changes(const History& history, const Model& model, Shrunk shrunk, const Decide& decide, Budget& budget);

/// Returns the headline for a cycle that contains a write-order or anti-dependency edge, and nullopt for other cycles.
[[nodiscard]] std::optional<Headline> headline_by_versions(std::span<const Edge> cycle, const Words& words);

/// Explains a violation that involves updates without a version: every position for them in the version order violates the model.
[[nodiscard]] Story story_of_unplaceable_updates(const History& history, std::span<const OpId> operations);

/// Explains a violation of `eventual` in which the final reads do not all return the update with the highest version. `eventual` is checked
/// as linearizability of a modified history: `view` is that history, and `core` is the violation that was found in it.
[[nodiscard]] Counterexample counterexample_of_final_versions(const BaseRelations& relations, const History& view, std::vector<OpId> core);

}  // namespace clio
