#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for a simple counting error on the key, and returns a core if it finds one. For a queue or stack, the error is a value that was
/// removed more often than it was added. For a counter, an example is a process that reads 5, adds 2, and then reads less than 7.
/// Other objects are ignored. Precondition: a history without transactions. Cost: O(n log n) for n operations on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_count(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
