#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// How long an incomplete search, such as order_along_times(), runs before it gives up. The limit is linear in the number of operations.
enum class Effort : std::uint8_t {
  brief,     ///< usually enough if the recorded times are close to a valid order
  thorough,  ///< up to ten times as long
};

/// Searches for a serial order of the transactions on `keys` (sorted) that respects session order and produces the recorded results. It
/// works for any object, and tries orders near the recorded times first. The search is incomplete: `nullopt` does not prove a violation.
/// The order has the form of Finding::witness. It includes a compare-and-set of unknown outcome only if the swap succeeds in that order.
[[nodiscard]] std::optional<std::vector<OpId>> order_along_times(const BaseRelations& relations, std::span<const KeyId> keys, Effort effort,
                                                                 Budget& budget);

}  // namespace clio
