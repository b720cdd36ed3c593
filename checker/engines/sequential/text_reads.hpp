#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for a read of a text that contradicts what its own process did to the key before. Returns a closed core if it finds one.
/// Precondition: a history of texts without transactions. Cost: about linear in the length of all texts on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_text_read(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
