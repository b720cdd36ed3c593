#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

// What became of acknowledged writes: when they were visible everywhere, and which were lost.
//
// An ok read *misses* an ok write of its key if the write precedes it in real time, and the read certainly does not reflect the write:
// - register: the read has a possible source, and each one precedes the write. A possible source is the initial value, or a write of the
//   value that did not fail and that the read does not precede.
// - set: the read shows the opposite of the add or remove, and each opposite write of the element failed, precedes the write or follows the
//   read.
// - list: the write is the n-th ok append of its value in order of return, and the read shows the value fewer than n times.
// - counter whose deltas have one sign: the read is short of the sum of the ok adds up to this one, in order of return.
//
// A user's object counts as the list or queue that as_built_in() finds it to be. Other objects and transactions are not measured.
// Cost of each function: O(n log n), and linear in the size of the reads that it looks at.

/// The ok writes that a final read misses. Without times, final reads follow all writes, and these overlap each other.
struct LostWrites {
  std::size_t acknowledged = 0;  ///< ok writes of the keys that have a final read
  std::size_t unread_keys = 0;   ///< keys with an ok write and no final read; they are not measured
  /// At least so many were lost. Of a counter: the fewest adds that explain `amount`. Of a queue: the ok enqueues that no ok dequeue of
  /// their value matches, less one for each unknown dequeue of the key.
  std::size_t count = 0;
  std::vector<OpId> writes;  ///< those that can be named, sorted: none of a counter, or of a queue with an unknown dequeue
  /// Of a counter: by how much the worst final read of each key falls short of the ok adds, whichever unknown ones took effect. With deltas
  /// of both signs, a read that is too high falls short of the negative ones. It is cut at 2^64 - 1.
  std::uint64_t amount = 0;
};

/// Whether lost_writes() measures the history once it has final reads.
[[nodiscard]] bool can_measure_losses(const History& history);

/// Nothing without a final read, or if the object is not measured.
[[nodiscard]] std::optional<LostWrites> lost_writes(const History& history);

/// The ok dequeues that returned an enqueued value once more than there are enqueues of it that did not fail. The first ones in the file
/// count as the originals. Sorted; empty for other objects than queues.
[[nodiscard]] std::vector<OpId> duplicate_dequeues(const History& history);

/// How long a write was still invisible somewhere after it had returned. It is a lower bound, because only reads show it.
struct WriteDelay {
  OpId write{};
  OpId read = kNoOp;  ///< the last called read that misses the write; kNoOp: none does
  Time time = 0;      ///< from the write's return to that read's call

  friend bool operator==(const WriteDelay&, const WriteDelay&) = default;
};

/// The delays of the ok writes that precede an ok read of their key and are not lost, sorted by write. A counter that has lost an add or
/// has deltas of both signs is left out, because its reads do not tell which adds they lack. Nothing without times, and for queues.
[[nodiscard]] std::optional<std::vector<WriteDelay>> write_delays(const History& history);

}  // namespace clio
