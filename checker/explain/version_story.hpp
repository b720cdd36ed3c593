#pragma once

#include <optional>
#include <span>

#include "checker/explain/explain.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// Explains a violating core of an object whose reads have sources: registers, and lists and sets that are judged as transactions.
/// Nothing if there are too many cases or the budget is spent.
[[nodiscard]] std::optional<Story> story_of_versions(const History& history, const Model& model, std::span<const OpId> operations,
                                                     const Decide& decide, Budget& budget);

}  // namespace clio
