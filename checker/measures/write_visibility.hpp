#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

// Measures when acknowledged writes became visible everywhere, and which of them were lost.
//
// An ok read *misses* an ok write of its key if the write precedes it in real time, and the read certainly does not reflect the write:
// - register: the read has at least one possible source, and every possible source precedes the write. A possible source is the initial
//   value, or a write of the read's value that did not fail and does not follow the read.
// - set: the read lacks an added element, and no remove can explain that. A remove cannot explain it if the remove failed, precedes the add
//   or follows the read. Likewise, a read misses a remove if it contains the removed element, and no add can explain that.
// - list: the read lacks the appended value. If a value was appended repeatedly, a read with k copies reflects the k ok appends that
//   returned first, and misses the others.
// - counter: the result is less than the sum of this add and all ok adds that returned before it. For negative deltas, replace "less" with
//   "greater". All deltas must have the same sign.
//
// A user-defined object is measured if as_built_in() recognises it as a list or queue. Other objects and transactions are not measured.
// Cost of each function: O(n log n), and linear in the size of the reads that it examines.

/// The ok writes that a final read misses. If the history has no times, all writes are treated as concurrent, and the final reads as later
/// than the writes.
struct LostWrites {
  std::size_t acknowledged = 0;  ///< ok writes of the keys that have a final read
  std::size_t unread_keys = 0;   ///< keys with an ok write and no final read; they are not measured
  /// A lower bound on the number of lost writes. For a counter, it is the fewest ok adds that could make up the lost `amount`. For a queue,
  /// it counts the ok enqueues whose values were never dequeued, minus one for each dequeue from that queue with an unknown outcome.
  std::size_t count = 0;
  /// The lost writes that can be identified, sorted. None can be identified for a counter, or for a queue that has a dequeue of unknown
  /// outcome.
  std::vector<OpId> writes;
  /// For counters: the total amount lost, capped at 2^64 - 1. For example, if a counter's ok adds sum to 10 and its lowest final read
  /// returns 7, then 3 was lost. Likewise, a final read that is too high means that negative adds were lost.
  /// An add with an unknown outcome is counted as applied only if that makes the loss smaller.
  std::uint64_t amount = 0;
};

/// True if lost_writes() can measure the history, provided that it has final reads.
[[nodiscard]] bool can_measure_losses(const History& history);

/// Returns nullopt if the history has no final read, or if its object is not measured.
[[nodiscard]] std::optional<LostWrites> lost_writes(const History& history);

/// Returns the ok dequeues that are duplicates, sorted. For example, if a value was enqueued once and dequeued three times, the last two
/// dequeues in the file are duplicates. Failed enqueues do not count, and a value that was never enqueued has no duplicates. The result is
/// empty for objects other than queues.
[[nodiscard]] std::vector<OpId> duplicate_dequeues(const History& history);

/// The time for which reads still missed a write after the write had returned. The true delay may be longer, because the write may have
/// stayed invisible while nobody was reading.
struct WriteDelay {
  OpId write{};
  OpId read = kNoOp;  ///< the last-called read that misses the write; kNoOp if there is none
  Time time = 0;      ///< from the write's return to that read's call

  friend bool operator==(const WriteDelay&, const WriteDelay&) = default;
};

/// Returns the delay of each ok write, sorted by write. A write is omitted if it was lost, or if its key has no later ok read. A counter is
/// skipped if it has lost an add or has deltas of both signs, because its reads then do not show which adds they miss. Returns nullopt for
/// queues and unmeasured objects, and if the history has scans or has no times.
[[nodiscard]] std::optional<std::vector<WriteDelay>> write_delays(const History& history);

}  // namespace clio
