#pragma once

#include <optional>
#include <span>

#include "checker/explain/explain.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// Explains a violation in a history of transactions on long lists. Its `core` is usually large, because it contains the append of
/// every element that was read. If the caller has already explained the violation by a dependency cycle, it passes that story as
/// `of_cycle`, and the result builds on it. Returns nullopt if no story is found within the budget.
[[nodiscard]] std::optional<Story> story_of_long_lists(const History& history, const Model& model, std::span<const OpId> core,
                                                       std::optional<Story> of_cycle, const Decide& decide, Budget& budget);

}  // namespace clio
