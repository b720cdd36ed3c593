#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio::validate {

// Evidence of the two models of schedules. Both functions require that the history was read from a schedule.

/// True if the witness names each committed transaction once, and the model takes their serial run for equivalent to the schedule.
[[nodiscard]] bool is_equivalent_order(const History& history, const Model& model, std::span<const OpId> witness);

/// True if the edges are a closed path of committed transactions, and each leads from a step to a later one that conflicts with it.
[[nodiscard]] bool is_cycle_of_conflicts(const History& history, std::span<const Edge> cycle);

}  // namespace clio::validate
