#pragma once

#include "checker/check_options.hpp"
#include "checker/engines/engine.hpp"
#include "checker/relations/base_relations.hpp"

// Checks the models `regular`, `bounded-staleness` and `eventual`. Each of them is defined as linearizability of a transformed history.
namespace clio::asynchronous {

/// Decides the model, validates the evidence and explains a violation. Tests can pass Path::complete to force the general search.
/// `linearizable` is the verdict on linearizability of the same history, or null if there is none.
[[nodiscard]] Verdict decide(const BaseRelations& relations, const Model& model, const CheckOptions& options = {},
                             Path path = Path::automatic, const Verdict* linearizable = nullptr);

/// Uses a violation of a weaker model to decide linearizability. `row` must be the verdict on `regular`, `bounded-staleness` or `eventual`.
/// If `row` implies a violation of linearizability, an unknown verdict in `linearizable` becomes violated.
void refute_linearizable(const History& history, const Verdict& row, Verdict& linearizable);

/// Checks that no read returns an invented value: some subset of the updates called before the read returned must explain its result. This
/// is the part of `eventual` that needs no final reads. Always returns satisfied for a history with transactions, and for a type of object
/// that has no read operation.
[[nodiscard]] Verdict nothing_from_nowhere(const BaseRelations& relations, const CheckOptions& options);

}  // namespace clio::asynchronous
