#pragma once

#include <span>

#include "checker/engines/engine.hpp"

// The three questions that the rows ask of a changed history. `view` is the history of `relations`, or a changed view of it.
// A satisfied finding has passed the validator. The core of a violated one holds reads and updates of one key that are not linearizable.
namespace clio::asynchronous {

/// Is the whole view linearizable?
[[nodiscard]] Finding linearization_of(const History& view, Budget& budget, Path path = Path::automatic);

/// Is each ok read linearizable when it is alone with all updates, and are the updates without any read?
[[nodiscard]] Finding each_read_alone(const BaseRelations& relations, const History& view, Budget& budget, Path path);

/// Is a settled_history() linearizable?
[[nodiscard]] Finding convergence(const BaseRelations& relations, const History& view, std::span<const OpId> final_reads, Budget& budget,
                                  Path path);

/// Linearizability of one set or list, without a long search: it may be unknown. For blamed_elements(), which is why it takes a model.
[[nodiscard]] Finding decide_briefly(const History& history, const Model& linearizable, Budget& budget);

/// The finding for two parts, neither of which is violated.
[[nodiscard]] Finding both(Finding one, const Finding& other);

}  // namespace clio::asynchronous
