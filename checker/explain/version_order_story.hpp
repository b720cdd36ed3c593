#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/explain/headline.hpp"
#include "checker/explain/shrink.hpp"
#include "checker/explain/story.hpp"

// The additional functions that are needed to explain violations in a history with Header::version_order.
namespace clio {

/// Explains two updates that have the same version but different values, or a read whose value does not match its version. Returns nullopt
/// if the history has neither. The story's `shown` operations prove that every model is violated.
[[nodiscard]] std::optional<Story> story_of_contradictory_versions(const History& history);

/// Like shrink(), but a read keeps only the sources that its version allows.
[[nodiscard]] Shrunk shrink_by_versions(const History& history, const Model& model, std::vector<OpId> core, const Decide& decide,
                                        Budget& budget);

/// Returns the headline for a cycle that contains a write-order or anti-dependency edge, and nullopt for other cycles.
[[nodiscard]] std::optional<Headline> headline_by_versions(std::span<const Edge> cycle, const Words& words);

/// Explains operations that contradict each other no matter where the updates without a version are placed.
[[nodiscard]] Story story_of_unplaceable_updates(const History& history, std::span<const OpId> operations);

/// For the model `eventual`: explains final reads that do not all return the update with the highest version. `core` is not linearizable in
/// `view`.
[[nodiscard]] Counterexample counterexample_of_final_versions(const BaseRelations& relations, const History& view, std::vector<OpId> core);

}  // namespace clio
