#pragma once

#include <optional>
#include <unordered_set>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// Returns the value that the register must have had when the operation ran. That is the result of an ok read, or the expected value of a
/// compare-and-set that did not report a mismatch.
[[nodiscard]] std::optional<ValueId> found_by(const History& history, OpId op);
/// Returns the value that the operation wrote or may have written.
[[nodiscard]] std::optional<ValueId> written_by(const History& history, OpId op);

/// The written values of a history, as packed(key, value).
[[nodiscard]] std::unordered_set<std::uint64_t> written_values(const History& history);

/// Also marks in `left_out` every register operation that may have read from a write that is already marked, directly or indirectly. A
/// violation among the remaining operations is then a violation of the whole history. `left_out` has an entry for each operation.
/// Cost: O(n) times the length of the longest chain of compare-and-sets that is removed.
void close(const History& history, std::vector<bool>& left_out);

/// Returns the history without the operations marked in `left_out`, or `nullopt` if none is marked.
[[nodiscard]] std::optional<SubHistory> without(const History& history, const std::vector<bool>& left_out);

}  // namespace clio::watch
