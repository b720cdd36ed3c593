#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// True for `read`, `contains`, and the operations that a user's script lists in `reads`. All other operations are updates.
[[nodiscard]] bool is_read(const History& history, OpId op);

/// True if linearizability must respect session order for this operation. It can be false only in a changed_view() with modified call
/// times.
[[nodiscard]] inline bool keeps_its_place(const History& history, OpId op) {
  return !history.header().only_real_time || (history.header().keeps_update_order && !is_read(history, op));
}

/// The ok operations that the history marks as final reads, sorted by id and split into those that really are final and those that are not.
///
/// A marked read is final if every ok write of its key precedes it in real time. In a history without times, a marked read is final unless
/// its own process has a later ok write of the key. For a queue, the final reads are the marked dequeues that drain the queue, and only
/// enqueues count as writes. A failed compare-and-set is not a write.
struct FinalReads {
  struct Early {
    OpId read, update;  ///< `update` is the reason why `read` is not final
  };
  std::vector<OpId> reads;
  std::vector<Early> early;   ///< marked, but not final
  std::vector<KeyId> unread;  ///< keys with an ok write and no final read; empty if nothing is marked
};

/// The result is empty for a history with transactions. Cost: O(n).
[[nodiscard]] FinalReads final_reads(const History& history);

/// Returns the ok reads that were called after their key had time to settle. A key has settled when the time `after` has passed since its
/// last ok write returned, or since the history began if the key has no ok write. For a queue, only dequeues that found the queue empty
/// count as reads. Pass the result to with_final_marks().
/// Precondition: the history is timed.
[[nodiscard]] std::vector<OpId> settled_reads(const History& history, Time after);

}  // namespace clio
