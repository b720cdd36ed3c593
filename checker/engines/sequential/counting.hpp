#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for violations that counting reveals, and returns a core if it finds one. For a queue or stack, that is a value that was removed
/// more often than it was added. For a counter, it is a read that returns less than its process's earlier read plus that process's
/// additions since then. Other objects are ignored.
/// Precondition: a history without transactions. Cost: O(n log n) for n operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_count(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
