#pragma once

#include <optional>
#include <span>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"

namespace clio::asynchronous {

/// Checks the model `eventual` on queues, and returns nullopt if it holds. Every dequeued value must have been enqueued. `drains` are the
/// final dequeues, which empty the queues. A value that is never dequeued from a drained queue is lost, unless a dequeue with an unknown
/// outcome may have removed it. The result has already been validated, whether or not it is a violation. Cost: O(n).
[[nodiscard]] std::optional<Counterexample> violation_of_queues(const BaseRelations& relations, std::span<const OpId> drains);

}  // namespace clio::asynchronous
