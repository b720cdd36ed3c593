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
