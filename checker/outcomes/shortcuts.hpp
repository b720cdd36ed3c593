#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/outcomes/outcome_space.hpp"
#include "checker/relations/base_relations.hpp"

// Two ways to show that a model allows many outcomes (combinations of read results) without checking each one. `relations` must be built
// from `space.history()`.
namespace clio {

/// Some of the reads whose results are left open, by their positions in OutcomeSpace::reads().
using ReadGroup = std::vector<std::size_t>;

/// Splits the open reads into groups that can be checked independently: the model allows an outcome if and only if it allows the results of
/// each group. Returns an empty vector if there is no such split, or if the split does not reduce the number of combinations to check.
[[nodiscard]] std::vector<ReadGroup> independent_groups(const OutcomeSpace& space, const BaseRelations& relations, const Model& model);

/// True if the model's witness is an order of single operations in which each read returns the latest write, as for sequential consistency.
[[nodiscard]] bool has_serial_witness(const History& history, const Model& model);

/// Derives more allowed outcomes from one witness. Moves the open reads to other legal positions in the witness, where they may return
/// other values, and calls `allow` with each resulting outcome.
/// Precondition: has_serial_witness(), and `witness` proves the model for some outcome.
void move_reads(const OutcomeSpace& space, const BaseRelations& relations, const Model& model, std::span<const OpId> witness,
                const std::function<void(std::size_t outcome)>& allow);

}  // namespace clio
