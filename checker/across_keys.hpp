#pragma once

#include "checker/engines/engine.hpp"

namespace clio {

/// True if the linearizations of the single keys may not combine into one order that preserves session order.
[[nodiscard]] bool keys_may_conflict(const BaseRelations& relations);

/// Completes a finding of the check of each key. Returns a violation if it can show that no linearization of all keys preserves session
/// order, and `by_key` otherwise. Cost: O(n log n), and a search of bounded length if the history is small.
[[nodiscard]] Finding check_across_keys(const BaseRelations& relations, Finding by_key, Budget& budget);

}  // namespace clio
