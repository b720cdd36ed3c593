#pragma once

#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::versions {

/// Guesses a linearization of one key where acknowledged writes lack versions, so that a Sweep cannot place them. It appends the order and
/// returns true, or gives up after a linear number of steps. Precondition: the history is timed, and has no transactions.
[[nodiscard]] bool append_interleaving(const BaseRelations& relations, KeyId key, Budget& budget, std::vector<OpId>& order);

}  // namespace clio::versions
