#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for dequeues near each other that contradict first-in first-out order. Returns a closed core if it finds one.
/// Precondition: a history of queues without transactions. Cost: linear in the operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_dequeues(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
