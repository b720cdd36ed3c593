#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

// Transformations for the cases in which elle-cli's checkers interpret a history differently from Clio.

/// Adds a write for each key and value that was read but never written. Elle assumes that such a value was written outside the history, for
/// example before the test. The added write has an unknown outcome and no time constraint. It does not hide lost updates, or transactions
/// that contradict themselves. If the value appears only in transactions that consist of a single read, no write is added and those
/// transactions are dropped, because Elle learns nothing from them.
[[nodiscard]] History with_unseen_writes(History registers);

/// If a transaction appends to a list and then reads the list, this function adds a copy of the read as a separate transaction. Elle infers
/// the order of appends from the original read, but Clio's models below snapshot isolation can infer it only from the copy.
/// Precondition: none of the requested models needs real time, because the copies have no meaningful times.
[[nodiscard]] History with_own_appends_read(History lists);

/// Prepares a history for checking kReadUncommitted. The result violates Adya's PL-2 if and only if the original has a write cycle (G0).
/// It contains the appends, plus one read per list that shows their order. As in Elle, that order comes from the list's longest read.
/// Register operations are dropped, because they do not reveal the order of writes.
/// Exception: if a read contains an element twice, the result has only that read and the appends to its key.
/// Precondition: !appends_twice(history).
[[nodiscard]] History write_orders_alone(const History& history);

/// True if some value is appended to one list twice, ignoring failed transactions. A read of that value does not show which append it saw.
[[nodiscard]] bool appends_twice(const History& history);

/// Returns the same history with a separate process for each transaction.
[[nodiscard]] History without_sessions(const History& history);

/// True if two ok transactions read the same version of a key and then both write the key (lost-update-cases in elle.txn). Reads of a
/// register value that was written twice are ignored, because they may have seen different versions.
[[nodiscard]] bool has_lost_update(const History& history);

/// Converts Knossos's mutex, which any process may release, to a register. An acquire becomes a compare-and-set from free to held, and a
/// release becomes one from held to free. All locks are treated as one lock. Precondition: a history of mutexes.
[[nodiscard]] History mutex_as_register(const History& mutexes);

/// Records which kinds of dependency exist between the transactions of a history. If none exists, Elle reports `unknown`, because the
/// history then tests nothing.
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
