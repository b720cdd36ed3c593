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

/// A changed_view() in which these compare-and-sets are plain writes. Precondition: the history has no transactions.
[[nodiscard]] History with_plain_writes(const History& history, std::span<const OpId> operations);

}  // namespace clio
