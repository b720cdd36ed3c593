#pragma once

#include <optional>
#include <span>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"

namespace clio::asynchronous {

/// Checks the model `eventual` on queues, and returns nullopt if it holds. `drains` are the final dequeues, which empty the queues. The
/// model forbids dequeuing a value that was never enqueued, and losing a value. A value is lost if its queue was drained and no dequeue can
/// have removed the value, not even one with an unknown outcome. The function validates its own result. Cost: O(n).
[[nodiscard]] std::optional<Counterexample> violation_of_queues(const BaseRelations& relations, std::span<const OpId> drains);

}  // namespace clio::asynchronous
