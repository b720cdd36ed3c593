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

/// True if the sub-history of `operations` (sorted) violates the model. The whole history determines which reads are final reads.
[[nodiscard]] bool part_violates(const History& history, std::span<const OpId> operations, const Model& model);

/// Returns the final reads, sorted. A mark in the history is not enough: the read must also meet the definition in docs/semantics.md.
[[nodiscard]] std::vector<OpId> final_by_definition(const History& history);

/// Returns the smallest bound for which `bounded-staleness` holds, or nullopt if there is none. Precondition: the model `regular` applies.
[[nodiscard]] std::optional<Wide> least_bound_by_definition(const History& history);

}  // namespace clio::oracle
