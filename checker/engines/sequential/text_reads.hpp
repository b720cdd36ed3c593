#pragma once

#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio::sequential {

/// Looks for a read of a text object that contradicts the earlier operations of its own process on the key. Returns a core that proves the
/// violation, or `nullopt`.
/// Precondition: a history of text objects without transactions. Cost: about linear in the total length of the texts on the key.
[[nodiscard]] std::optional<std::vector<OpId>> contradicting_text_read(const BaseRelations& relations, KeyId key);

}  // namespace clio::sequential
