#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

/// Returns a view in which `versions` order the updates of each key, and all reads are matched by value. `versions` has an entry for each
/// operation, which is HistoryColumns::kNoVersion unless it is a successful update. Lifetime: borrows `history`.
[[nodiscard]] History with_update_order(const History& history, std::vector<std::int64_t> versions);

/// Returns a question if a model holds, but not in the order that the log's versions give to the updates of each key.
/// Cost: nothing without versions, O(n log n) for most correct logs, and otherwise up to two checks.
[[nodiscard]] std::optional<InputError> question_about_versions(const Loaded& loaded, const ReadOptions& options);

}  // namespace clio
