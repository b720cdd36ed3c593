#pragma once

#include <optional>
#include <span>

#include "checker/explain/explain.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// Explains the violation that `operations` prove, for objects whose reads can be traced to writes: registers, and lists and sets that are
/// checked as transactions. Returns nullopt if there are too many ways to assign writes to the reads, or if the budget runs out.
[[nodiscard]] std::optional<Story> story_of_versions(const History& history, const Model& model, std::span<const OpId> operations,
                                                     const Decide& decide, Budget& budget);

/// Returns a changed_view() in which the compare-and-sets in `operations` are plain writes. Precondition: the history has no transactions.
[[nodiscard]] History with_plain_writes(const History& history, std::span<const OpId> operations);

}  // namespace clio
