#pragma once

#include <optional>
#include <unordered_set>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// What an operation on a register must have found: the value of an ok read, and what a compare-and-set expected unless it answered that it
/// had found something else.
[[nodiscard]] std::optional<ValueId> found_by(const History& history, OpId op);
/// What it wrote, or may have written.
[[nodiscard]] std::optional<ValueId> written_by(const History& history, OpId op);

/// The written values of a history, as packed(key, value).
[[nodiscard]] std::unordered_set<std::uint64_t> written_values(const History& history);

/// Takes more operations of registers out, until every operation left has all writes that may explain it. What is left then violates a
/// model only if the whole history does. `left_out` has an entry for each operation. Cost: O(n), times the longest chain of
/// compare-and-sets that goes.
void close(const History& history, std::vector<bool>& left_out);

/// The history without these operations; nothing if there are none.
[[nodiscard]] std::optional<SubHistory> without(const History& history, const std::vector<bool>& left_out);

}  // namespace clio::watch
