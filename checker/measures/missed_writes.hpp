#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// True if the operation is ok and changed its object. False for a read, for any dequeue, and for a compare-and-set that did not match.
[[nodiscard]] bool is_ok_write(const History& history, OpId op);

/// For each ok write, finds the last-called read in `reads` that misses it. A read *misses* an earlier write if its result certainly does
/// not reflect that write (see write_visibility.hpp). The returned vector is indexed by OpId, and has kNoOp where there is no such read. If
/// the history has no times, all writes are treated as concurrent, and all reads as later than the writes.
/// Precondition: a register, set, list or counter without transactions; `reads` are ok reads.
/// Cost: O(n log n), and linear in the size of the reads.
[[nodiscard]] std::vector<OpId> last_reads_that_miss(const History& history, std::span<const OpId> reads);

/// Returns the sorted ok enqueues that have no matching ok dequeue of the same value and key. If a value repeats, dequeues are matched with
/// enqueues in file order.
[[nodiscard]] std::vector<OpId> unmatched_enqueues(const History& history);

}  // namespace clio
