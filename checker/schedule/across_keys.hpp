#pragma once

#include <span>

#include "checker/engines/engine.hpp"

namespace clio {

/// True if the linearizations of the single keys may not combine into one order that preserves session order.
[[nodiscard]] bool keys_may_conflict(const BaseRelations& relations);

/// Completes a finding of the check of each key. Returns `by_key` if some linearization of all keys preserves session order, a violation if
/// none does, and unknown if it cannot tell. Cost: O(n), and searches of bounded length if the keys' orders cannot be merged. The last
/// attempt at a model then searches until the budget is spent, unless the budget has no limit.
[[nodiscard]] Finding check_across_keys(const BaseRelations& relations, Finding by_key, Budget& budget, bool is_last_attempt = false);

/// check_across_keys() may give up, so the violation of a weaker model in `verdicts` may be the only evidence against `linearizable`.
void refute_by_weaker_model(const History& history, std::span<const Verdict> verdicts, Verdict& linearizable);

}  // namespace clio
