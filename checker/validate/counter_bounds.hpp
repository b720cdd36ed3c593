#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::validate {

/// True if the operations (sorted participants) prove that the history violates a session guarantee of counters.
/// Precondition: judged_by_bounds(). Cost: O(n) for each read among them. Throws LimitReached once `budget` is spent.
[[nodiscard]] bool breaks_a_bound(const History& history, const Model& model, std::span<const OpId> operations, Budget* budget);

}  // namespace clio::validate
