#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

// What elle-cli's checkers take a history for, where that differs from what Clio takes it for.

/// Registers as Elle sees them: a value that was read and that nobody wrote in this history comes from a write that the file does not show.
/// That write is added once for each key and value, with an unknown outcome and at any time. So lost updates on seeded rows and
/// transactions that contradict themselves are violations. A value that only transactions of one read have seen is left out with these
/// reads, as Elle learns nothing from them.
[[nodiscard]] History with_unseen_writes(History registers);

/// Lists as Elle sees them: a read that follows its transaction's own appends shows where these stand in the list. Clio's models below
/// snapshot isolation do not take that from it, so a read of the same list is added outside the transaction. The added reads have no
/// meaningful times. Precondition: no model that is asked needs real time.
[[nodiscard]] History with_own_appends_read(History lists);

/// What read uncommitted judges: the appends, and for each list one added read that shows the order of its appenders. As in Elle, the
/// longest read gives that order. The result has no cycle of reads and writes exactly if the history has no cycle of writes (G0). If a read
/// holds an element twice, the result is that read with the appends of its key. Registers show no order of writes, so nothing is left of
/// them. Precondition: !appends_twice(history).
[[nodiscard]] History write_orders_alone(const History& history);

/// Whether a value is appended twice to one list by transactions that did not fail. Then reads do not show who appended it.
[[nodiscard]] bool appends_twice(const History& history);

/// The same history with a process of its own for each transaction.
[[nodiscard]] History without_sessions(const History& history);

/// Whether two ok transactions read the same version of a key and then both write the key (lost-update-cases in elle.txn). A value of a
/// register that was written twice does not count, because it may be two versions.
[[nodiscard]] bool has_lost_update(const History& history);

/// Knossos's mutex as a register: whoever holds it, anybody may release it. Acquiring is a compare-and-set from free to held, releasing the
/// opposite. All locks are one. Precondition: a history of mutexes.
[[nodiscard]] History mutex_as_register(const History& mutexes);

/// What orders the transactions of a history. Where nothing does, Elle answers `unknown`: nothing was tested.
class ElleDependencies {
 public:
  explicit ElleDependencies(const History& history);
  /// Whether any two transactions depend on each other, by their data or by the order that the model adds.
  [[nodiscard]] bool exist_in(const Model& model) const;

 private:
  bool data_, sessions_, real_time_;
};

}  // namespace clio
