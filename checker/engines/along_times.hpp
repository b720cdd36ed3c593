#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// How long a search along the times goes on before it gives up. Both are linear in the number of operations.
enum class Effort : std::uint8_t {
  brief,     ///< enough for most histories that have an order near the recorded times
  thorough,  ///< up to ten times as long
};

/// Looks for one order of the transactions on `keys` (sorted) that keeps session order and gives the recorded results, for any object.
/// It tries orders near the recorded times first. The order has the form of Finding::witness. An unknown compare-and-set in it found
/// what it expected. Finding none proves nothing.
[[nodiscard]] std::optional<std::vector<OpId>> order_along_times(const BaseRelations& relations, std::span<const KeyId> keys, Effort effort,
                                                                 Budget& budget);

}  // namespace clio
