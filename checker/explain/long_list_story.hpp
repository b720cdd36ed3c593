#pragma once

#include <optional>
#include <span>

#include "checker/explain/explain.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// Explains a violation in a history of transactions on long lists. Such a core is large, because it contains the append of every element
/// that its reads returned. `of_cycle` is the story of the core's cycle, if one was found. Returns nullopt if no story is found within the
/// budget.
[[nodiscard]] std::optional<Story> story_of_long_lists(const History& history, const Model& model, std::span<const OpId> core,
                                                       std::optional<Story> of_cycle, const Decide& decide, Budget& budget);

}  // namespace clio
