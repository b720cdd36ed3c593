#pragma once

#include <optional>
#include <span>

#include "checker/explain/explain.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// The story of transactions on lists whose core is large, because it holds every append that a long read shows. `of_cycle` is the story
/// of the core's cycle, if one was found. Nothing if there is no story within the budget.
[[nodiscard]] std::optional<Story> story_of_long_lists(const History& history, const Model& model, std::span<const OpId> core,
                                                       std::optional<Story> of_cycle, const Decide& decide, Budget& budget);

}  // namespace clio
