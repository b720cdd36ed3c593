#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for a violation of first-in first-out order, comparing only a few dequeues at a time. Returns a core that proves it, or `nullopt`.
/// Precondition: a history of queues without transactions. Cost: linear in the operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_dequeues(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
