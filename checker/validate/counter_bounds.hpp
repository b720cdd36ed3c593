#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::validate {

/// True if `operations` prove that a history of counters violates the session guarantee `model`. Cost: O(n) for each read among them.
/// Preconditions: the model is read-your-writes or monotonic-reads (judged_by_bounds()); `operations` are sorted, and each can affect a
/// verdict (BaseRelations::participates()). Throws LimitReached if `budget` reaches a limit.
[[nodiscard]] bool breaks_a_bound(const History& history, const Model& model, std::span<const OpId> operations, Budget* budget);

}  // namespace clio::validate
