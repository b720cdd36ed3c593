#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// How long an incomplete search, such as order_along_times(), runs before it gives up. Both limits are linear in the number of operations.
enum class Effort : std::uint8_t {
  brief,     ///< enough for most histories that have a valid order close to the order of their recorded times
  thorough,  ///< up to ten times as long
};

/// Searches for a serial order of the transactions on `keys` (sorted) that respects session order and produces the recorded results. It
/// works for any object, and tries orders near the recorded times first. The result has the form of Finding::witness. A compare-and-set of
/// unknown outcome is listed only if it succeeded. The search is incomplete: `nullopt` does not prove a violation.
[[nodiscard]] std::optional<std::vector<OpId>> order_along_times(const BaseRelations& relations, std::span<const KeyId> keys, Effort effort,
                                                                 Budget& budget);

}  // namespace clio
