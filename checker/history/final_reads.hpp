#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// True for `read`, `contains`, and the operations that a user's script lists in `reads`. All other operations are updates.
[[nodiscard]] bool is_read(const History& history, OpId op);

/// True if linearizability must keep this operation in session order. That is always so in a recorded history. The exceptions are copies
/// with modified call times (changed_view()): for example, bounded-staleness moves reads earlier, which frees them from session order.
[[nodiscard]] inline bool keeps_its_place(const History& history, OpId op) {
  return !history.header().only_real_time || (history.header().keeps_update_order && !is_read(history, op));
}

/// The ok reads that the history marks as final, sorted by id. A mark is valid only if the read came after the last write of its key.
///
/// Precisely, every ok write of the key must precede the read in real time. In a history without times, only the writes of the read's own
/// process must precede it. For a queue, the final reads are the marked dequeues that drain the queue, and only enqueues count as writes. A
/// failed compare-and-set is not a write.
struct FinalReads {
  struct Early {
    OpId read, update;  ///< `read` is marked final, but does not come after `update`
  };
  std::vector<OpId> reads;
  std::vector<Early> early;   ///< the reads whose final mark is not valid
  std::vector<KeyId> unread;  ///< keys with an ok write and no final read; empty if nothing is marked
};

/// The result is empty for a history with transactions. Cost: O(n).
[[nodiscard]] FinalReads final_reads(const History& history);

/// Returns the ok reads that were called after their key had settled, so that with_final_marks() can mark them as final. `after` is the
/// settling time. It counts from the return of the key's last ok write, or from the start of the history if there is no such write. For a
/// queue, only dequeues that found the queue empty count as reads.
/// Precondition: the history is timed.
[[nodiscard]] std::vector<OpId> settled_reads(const History& history, Time after);

}  // namespace clio
