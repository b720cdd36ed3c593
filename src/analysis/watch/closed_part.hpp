#pragma once

#include <optional>
#include <unordered_set>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// Returns the value that the operation saw in the register: the result of an ok read, or the expected value of a compare-and-set that may
/// have succeeded. Returns `nullopt` for any other operation.
[[nodiscard]] std::optional<ValueId> found_by(const History& history, OpId op);
/// Returns the value that the operation wrote or may have written.
[[nodiscard]] std::optional<ValueId> written_by(const History& history, OpId op);

/// Returns the (key, value) pairs that the history writes, each combined into one integer by packed().
[[nodiscard]] std::unordered_set<std::uint64_t> written_values(const History& history);

/// Makes it safe to omit the operations marked in `left_out`, which has an entry for each operation. Omitting a write but not its readers
/// would create a false violation. So this function also marks every register operation that may have read from a marked write, directly or
/// indirectly. A violation among the remaining operations is then a violation of the whole history.
/// Cost: O(n) times the length of the longest chain of compare-and-sets that is removed.
void close(const History& history, std::vector<bool>& left_out);

/// Returns the history without the operations marked in `left_out`, or `nullopt` if none is marked.
[[nodiscard]] std::optional<SubHistory> without(const History& history, const std::vector<bool>& left_out);

}  // namespace clio::watch
