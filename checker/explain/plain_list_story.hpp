#pragma once

#include <optional>
#include <span>

#include "checker/explain/story.hpp"
#include "checker/limits.hpp"

namespace clio {

/// Explains a violation on lists without transactions. `model` is causal-convergent or a session guarantee. Returns nullopt if the
/// violation is not based on a cycle.
[[nodiscard]] std::optional<Story> story_of_plain_lists(const History& history, const Model& model, std::span<const OpId> operations,
                                                        Budget& budget);

}  // namespace clio
