#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for dequeues that are close together and violate first-in first-out order. Returns a core that proves the violation, or `nullopt`.
/// Precondition: a history of queues without transactions. Cost: linear in the operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_dequeues(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
