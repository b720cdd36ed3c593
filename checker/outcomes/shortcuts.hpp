#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/outcomes/outcome_space.hpp"
#include "checker/relations/base_relations.hpp"

// Two ways to show that a model allows many outcomes without deciding each. `relations` are those of the space's history.
namespace clio {

/// Some of the open reads, by their positions in OutcomeSpace::reads().
using ReadGroup = std::vector<std::size_t>;

/// Groups of reads such that the model allows an outcome exactly if it allows the answers of each group alone.
/// Empty if the model has no such groups in this history, or if they have no fewer answers than the space has outcomes.
[[nodiscard]] std::vector<ReadGroup> independent_groups(const OutcomeSpace& space, const BaseRelations& relations, const Model& model);

/// True if the model's witness is an order of single operations in which each read returns the latest write, as for sequential.
[[nodiscard]] bool has_serial_witness(const History& history, const Model& model);

/// Calls `allow` with each outcome that results from moving the open reads to other legal places in the witness.
/// Precondition: has_serial_witness(), and `witness` proves the model for some outcome.
void move_reads(const OutcomeSpace& space, const BaseRelations& relations, const Model& model, std::span<const OpId> witness,
                const std::function<void(std::size_t outcome)>& allow);

}  // namespace clio
