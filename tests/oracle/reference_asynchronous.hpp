#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::oracle {

// The reference evaluator for the models `regular`, `bounded-staleness` and `eventual`. It follows docs/semantics.md literally and tries
// every order. The only code that it shares with the checker is History and the user-defined objects. It takes exponential time, so use it
// for up to about ten operations per key.

/// An integer wide enough for any sum or difference of times, or of a counter's deltas.
__extension__ using Wide = __int128;

/// True if the history satisfies the model; nullopt if the model does not apply. Precondition: the model is linearizable, regular,
/// bounded-staleness or eventual.
[[nodiscard]] std::optional<bool> asynchronous_verdict(const History& history, const Model& model);

/// True if `operations` (sorted) violate the model on their own. A read counts as a final read if it is one in the whole history.
[[nodiscard]] bool part_violates(const History& history, std::span<const OpId> operations, const Model& model);

/// Returns the reads that are marked final and also meet the definition of a final read, sorted.
[[nodiscard]] std::vector<OpId> final_by_definition(const History& history);

/// Returns the smallest bound for which `bounded-staleness` holds, or nullopt if there is none. Precondition: the model `regular` applies.
[[nodiscard]] std::optional<Wide> least_bound_by_definition(const History& history);

}  // namespace clio::oracle
