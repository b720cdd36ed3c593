#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for a value that was taken out of a queue or stack more often than it was put in, and for a read of a counter that shows less
/// than its process knows to be there. Returns a closed core if it finds one. Other objects are not looked at.
/// Precondition: a history without transactions. Cost: O(n log n) for n operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_count(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
