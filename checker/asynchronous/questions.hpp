#pragma once

#include <span>

#include "checker/engines/engine.hpp"

// The checks that decide the models `regular`, `bounded-staleness` and `eventual` on a transformed history. The parameter `view` is
// `relations.history()` or a changed_view() of it. If a check returns satisfied, it has already validated the evidence. If it returns
// violated, the core is a non-linearizable set of reads and updates on one key.
namespace clio::asynchronous {

/// Decides whether the whole view is linearizable.
[[nodiscard]] Finding linearization_of(const History& view, Budget& budget, Path path = Path::automatic);

/// Decides whether the updates are linearizable by themselves, and remain linearizable when any single ok read is added.
[[nodiscard]] Finding each_read_alone(const BaseRelations& relations, const History& view, Budget& budget, Path path);

/// Decides whether the final reads have converged, by checking that `view`, a result of settled_history(), is linearizable.
[[nodiscard]] Finding convergence(const BaseRelations& relations, const History& view, std::span<const OpId> final_reads, Budget& budget,
                                  Path path);

/// Decides linearizability of one set or list without a long search, so the result may be unknown. The model parameter is unused; it only
/// lets the function be passed as a Decide callback.
[[nodiscard]] Finding decide_briefly(const History& history, const Model& linearizable, Budget& budget);

/// Combines the findings for two parts of a history: satisfied if both are, and otherwise unknown. Precondition: neither is violated.
[[nodiscard]] Finding both(Finding one, const Finding& other);

}  // namespace clio::asynchronous
