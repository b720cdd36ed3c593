#pragma once

#include <string>

#include "checker/check.hpp"
#include "checker/engines/engine.hpp"

// Checks the models `regular`, `bounded-staleness` and `eventual`. Each of them is defined as linearizability of a transformed history.
namespace clio::asynchronous {

/// Returns the reason why the model does not apply to the history, or an empty string if it applies.
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);
/// Returns the reason why bounded-staleness does not apply to the history, apart from a missing bound. Empty if there is no such reason.
[[nodiscard]] std::string why_no_staleness(const History& history);

/// Decides the model, validates the evidence and explains a violation. Tests force the general search with Path::complete.
/// `linearizable` is the verdict on linearizability of the same history, or null if there is none.
[[nodiscard]] Verdict decide(const BaseRelations& relations, const Model& model, const CheckOptions& options = {},
                             Path path = Path::automatic, const Verdict* linearizable = nullptr);

/// Changes the verdict `linearizable` from unknown to violated if the verdict `row` implies that linearizability is violated. `row` must be
/// the verdict on one of the three models above.
void refute_linearizable(const History& history, const Verdict& row, Verdict& linearizable);

/// Checks that no read returns an invented value. This is the part of `eventual` that needs no final reads. Each read's result must be
/// explained by some of the updates that were called before the read returned. The result is always satisfied if the history has
/// transactions, or if its type of object has no read operation.
[[nodiscard]] Verdict nothing_from_nowhere(const BaseRelations& relations, const CheckOptions& options);

}  // namespace clio::asynchronous
