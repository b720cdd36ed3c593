#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

// Measures when acknowledged writes became visible everywhere, and which of them were lost.
//
// An ok read *misses* an ok write of its key if the write precedes it in real time, and the read certainly does not reflect the write:
// - register: the read has at least one possible source, and all of them precede the write. A possible source is the initial value, or a
//   write of the read's value that did not fail and does not follow the read.
// - set: the read lacks an added element or contains a removed one, and no opposite write of the element can explain that. Such a write
//   cannot explain it if it failed, precedes the write or follows the read.
// - list: the write is the n-th ok append of its value in order of return, and the read shows the value fewer than n times.
// - counter whose deltas all have the same sign: the read falls short of the sum of this add and all ok adds that returned before it.
//
// A user-defined object is measured if as_built_in() recognises it as a list or queue. Other objects and transactions are not measured.
// Cost of each function: O(n log n), and linear in the size of the reads that it examines.

/// The ok writes that a final read misses. If the history has no times, all writes are treated as concurrent, and the final reads as later
/// than the writes.
struct LostWrites {
  std::size_t acknowledged = 0;  ///< ok writes of the keys that have a final read
  std::size_t unread_keys = 0;   ///< keys with an ok write and no final read; they are not measured
  /// A lower bound on the number of lost writes. For a counter, it is the smallest number of adds that explains `amount`. For a queue, it
  /// is the number of ok enqueues without a matching ok dequeue, minus one for each dequeue of the key with an unknown outcome.
  std::size_t count = 0;
  /// The lost writes that can be identified, sorted. None can be identified for a counter, or for a queue that has a dequeue of unknown
  /// outcome.
  std::vector<OpId> writes;
  /// For a counter: the total amount that was lost. For each key, this is how far its worst final read falls short of the ok adds, no
  /// matter which adds of unknown outcome took effect. If the deltas have both signs, a read that is too high counts as a loss of negative
  /// adds. The amount is capped at 2^64 - 1.
  std::uint64_t amount = 0;
};

/// True if lost_writes() can measure the history, provided that it has final reads.
[[nodiscard]] bool can_measure_losses(const History& history);

/// Returns nullopt if the history has no final read, or if its object is not measured.
[[nodiscard]] std::optional<LostWrites> lost_writes(const History& history);

/// Returns the ok dequeues that are duplicates, sorted. A value has duplicates if it was enqueued, but dequeued more often than that;
/// failed enqueues do not count. The first dequeues in the file count as the originals. The result is empty for objects other than queues.
[[nodiscard]] std::vector<OpId> duplicate_dequeues(const History& history);

/// How long a write was still invisible somewhere after it had returned. This is a lower bound, because the delay is observed only through
/// reads.
struct WriteDelay {
  OpId write{};
  OpId read = kNoOp;  ///< the last-called read that misses the write; kNoOp if there is none
  Time time = 0;      ///< from the write's return to that read's call

  friend bool operator==(const WriteDelay&, const WriteDelay&) = default;
};

/// Returns the delay of each ok write, sorted by write. A write is omitted if it was lost, or if its key has no later ok read. A counter is
/// skipped if it has lost an add or has deltas of both signs, because its reads then do not show which adds they miss. Returns nullopt for
/// queues, and if the history has no times.
[[nodiscard]] std::optional<std::vector<WriteDelay>> write_delays(const History& history);

}  // namespace clio
