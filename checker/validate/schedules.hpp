#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio::validate {

// Validates the evidence for view-serializable and conflict-serializable. Both functions require a history that was parsed from a textbook
// schedule of transactions.

/// True if the witness lists each committed transaction once, and their serial execution is equivalent to the schedule under the model.
[[nodiscard]] bool is_equivalent_order(const History& history, const Model& model, std::span<const OpId> witness);

/// True if the edges form a cycle of committed transactions, and each edge leads from a step to a later step that conflicts with it.
[[nodiscard]] bool is_cycle_of_conflicts(const History& history, std::span<const Edge> cycle);

}  // namespace clio::validate
