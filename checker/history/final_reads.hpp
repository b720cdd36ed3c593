#pragma once

#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// Whether the operation is a read by its name: `read`, `contains`, or one that a user's script lists in `reads`. All others are updates.
[[nodiscard]] bool is_read(const History& history, OpId op);

/// Whether linearizable keeps the operation's place in its process. That is so unless the history is a view with other calls.
[[nodiscard]] inline bool keeps_its_place(const History& history, OpId op) {
  return !history.header().only_real_time || (history.header().keeps_update_order && !is_read(history, op));
}

/// The ok operations that are marked final, sorted by id.
///
/// A marked read is final if every ok write of its key precedes it in real time. Without times, no such write may follow it in its process.
/// Of a queue the marked dequeues stand for the drain, and only enqueues count as writes. A compare-and-set that failed wrote nothing.
struct FinalReads {
  struct Early {
    OpId read, update;  ///< the update is to blame
  };
  std::vector<OpId> reads;
  std::vector<Early> early;   ///< marked, but not final
  std::vector<KeyId> unread;  ///< keys with an ok write and no final read; empty if nothing is marked
};

/// Empty for a history with transactions. Cost: O(n).
[[nodiscard]] FinalReads final_reads(const History& history);

/// The ok reads (of a queue: dequeues that found it empty) that were called at least `after` later than the last ok write of their key had
/// returned, or than the history began if the key has none. Pass them to with_final_marks(). Precondition: the history is timed.
[[nodiscard]] std::vector<OpId> settled_reads(const History& history, Time after);

}  // namespace clio
