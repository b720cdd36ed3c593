#pragma once

#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::versions {

/// Guesses a linearization of one key. Use this if some acknowledged writes have no version, because class Sweep, which orders writes by
/// version, cannot place them. On success, appends the linearization to `order` and returns true. Gives up after a linear number of steps.
/// Precondition: the history is timed and has no transactions.
[[nodiscard]] bool append_interleaving(const BaseRelations& relations, KeyId key, Budget& budget, std::vector<OpId>& order);

}  // namespace clio::versions
