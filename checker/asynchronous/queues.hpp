#pragma once

#include <optional>
#include <span>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"

namespace clio::asynchronous {

/// Decides eventual for queues: nothing comes out that was not put in, and after a drain nothing is left that a dequeue of unknown outcome
/// cannot have taken. `drains`: the final reads. Either answer has passed the validator. Cost: O(n).
[[nodiscard]] std::optional<Counterexample> violation_of_queues(const BaseRelations& relations, std::span<const OpId> drains);

}  // namespace clio::asynchronous
