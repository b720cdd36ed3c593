#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

// Transformations for the cases in which elle-cli's checkers interpret a history differently from Clio.

/// Interprets registers as Elle does: if a value was read but never written, it comes from a write that is not in the file, such as a row
/// that was loaded before the test. This function adds one such write per key and value, with an unknown outcome and no time constraint.
/// Lost updates on such rows remain violations, and so do transactions that contradict themselves. If a value was seen only by transactions
/// that consist of a single read, those reads are dropped instead, because Elle learns nothing from them.
[[nodiscard]] History with_unseen_writes(History registers);

/// Interprets lists as Elle does: if a transaction appends to a list and then reads it, the read shows where the appends are in the list.
/// Clio's models that are weaker than snapshot isolation do not make this inference, so this function adds a copy of the read outside the
/// transaction. The added reads have no meaningful times. Precondition: none of the requested models needs real time.
[[nodiscard]] History with_own_appends_read(History lists);

/// Returns the history on which Clio checks the isolation level "read uncommitted". It keeps the appends, and adds one read per list that
/// shows the order in which the transactions appended. As in Elle, the longest read determines that order. The result has a cycle of reads
/// and writes if and only if the original has a cycle of writes (G0).
/// If some read contains an element twice, the result consists of only that read and the appends to its key. Operations on registers are
/// all dropped, because they do not reveal the order of writes. Precondition: !appends_twice(history).
[[nodiscard]] History write_orders_alone(const History& history);

/// True if some value is appended to one list twice, ignoring failed transactions. A read of that value does not show which append it saw.
[[nodiscard]] bool appends_twice(const History& history);

/// Returns the same history with a separate process for each transaction.
[[nodiscard]] History without_sessions(const History& history);

/// True if two ok transactions read the same version of a key and then both write the key (lost-update-cases in elle.txn). Reads of a
/// register value that was written twice are ignored, because they may have seen different versions.
[[nodiscard]] bool has_lost_update(const History& history);

/// Converts Knossos's mutex, which any process may release, to a register. Acquiring is a compare-and-set from free to held, and releasing
/// is the opposite. All locks are treated as one lock. Precondition: a history of mutexes.
[[nodiscard]] History mutex_as_register(const History& mutexes);

/// Records which kinds of dependency exist between the transactions of a history. If none exists, Elle reports `unknown`, because nothing
/// was tested.
class ElleDependencies {
 public:
  explicit ElleDependencies(const History& history);
  /// True if some transaction depends on another. Data dependencies always count. Session order and real-time order count only if the model
  /// uses them.
  [[nodiscard]] bool exist_in(const Model& model) const;

 private:
  bool data_, sessions_, real_time_;
};

}  // namespace clio
