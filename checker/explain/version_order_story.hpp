#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/explain/headline.hpp"
#include "checker/explain/shrink.hpp"
#include "checker/explain/story.hpp"

// What explaining needs beyond the usual if a history has Header::version_order.
namespace clio {

/// The story of two values for one version, or of a read that does not match its version, if the history has either. Its `shown`
/// operations prove that every model is violated.
[[nodiscard]] std::optional<Story> story_of_contradictory_versions(const History& history);

/// As shrink(). A read keeps only the sources that its version allows.
[[nodiscard]] Shrunk shrink_by_versions(const History& history, const Model& model, std::vector<OpId> core, const Decide& decide,
                                        Budget& budget);

/// The headline of a cycle that has an order of writes or an anti-dependency. Nothing for other cycles.
[[nodiscard]] std::optional<Headline> headline_by_versions(std::span<const Edge> cycle, const Words& words);

/// The story of operations that contradict each other whichever versions the updates without one have.
[[nodiscard]] Story story_of_unplaceable_updates(const History& history, std::span<const OpId> operations);

/// For `eventual`: final reads that do not all return the update with the highest version. `core` is not linearizable in the `view`.
[[nodiscard]] Counterexample counterexample_of_final_versions(const BaseRelations& relations, const History& view, std::vector<OpId> core);

}  // namespace clio
