#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// Whether the operation is ok and changed its object: no read, no dequeue, and no compare-and-set that found another value.
[[nodiscard]] bool is_ok_write(const History& history, OpId op);

/// By operation: of an ok write, the last called of `reads` that misses it (write_visibility.hpp), or kNoOp.
/// Without times, the reads count as called after all writes, which overlap each other.
/// Precondition: a register, set, list or counter without transactions; `reads` are ok reads.
/// Cost: O(n log n), and linear in the size of the reads.
[[nodiscard]] std::vector<OpId> last_reads_that_miss(const History& history, std::span<const OpId> reads);

/// The ok enqueues that no ok dequeue of their value and key matches, sorted. Dequeues match the first enqueues in the file.
[[nodiscard]] std::vector<OpId> unmatched_enqueues(const History& history);

}  // namespace clio
