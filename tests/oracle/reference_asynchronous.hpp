#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::oracle {

// The reference evaluator for regular, bounded-staleness and eventual. It reads docs/semantics.md literally and tries every order.
// Of the checker it uses only the History and users' objects. It is exponential, and meant for up to about ten operations a key.

/// Holds every sum and difference of times, and of a counter's deltas.
__extension__ using Wide = __int128;

/// Whether the history satisfies the row; nothing if the row does not apply. Precondition: it is linearizable or one of the three.
[[nodiscard]] std::optional<bool> asynchronous_verdict(const History& history, const Model& model);

/// Whether some operations (sorted) violate the row on their own. Those of them are final that are final in the whole history.
[[nodiscard]] bool part_violates(const History& history, std::span<const OpId> operations, const Model& model);

/// The marked reads that are final, sorted.
[[nodiscard]] std::vector<OpId> final_by_definition(const History& history);

/// The least bound with which bounded-staleness holds; nothing if none does. Precondition: regular applies.
[[nodiscard]] std::optional<Wide> least_bound_by_definition(const History& history);

}  // namespace clio::oracle
