#pragma once

#include <span>

#include "checker/history/history.hpp"

// The transformed histories that define the models `regular`, `bounded-staleness` and `eventual` (docs/semantics.md). Each is a
// changed_view(): it borrows the original history, and operations keep their ids. A view *excludes* an operation by marking it as failed.
namespace clio::asynchronous {

/// For bounded-staleness: moves the call of every read earlier by `bound`. If `bound` is not 0, reads are also exempt from session order.
/// The updates of a process keep their order. Precondition: the history is timed.
[[nodiscard]] History with_earlier_reads(const History& history, Time bound);

/// Returns the history that convergence() checks. In it, the ok updates may take effect in any order, but all before the final reads. Its
/// times are artificial and express only an order. Updates that cannot affect a final read are excluded. A counter's additions get a fixed
/// order, because every order gives the same sum.
[[nodiscard]] History settled_history(const History& history, std::span<const OpId> final_reads);

/// For nothing_from_nowhere(): gives all updates an unknown outcome, and excludes the reads in `left_out`.
[[nodiscard]] History with_unknown_updates(const History& history, std::span<const OpId> left_out);

/// Returns a history for checking that `cas`, an ok compare-and-set, did not see an invented value. All reads are excluded, and all other
/// updates get an unknown outcome.
[[nodiscard]] History with_cas_alone(const History& history, OpId cas);

/// For explanations: excludes the ok reads that are not in `core`, which must be sorted.
[[nodiscard]] History with_reads_of(const History& history, std::span<const OpId> core);

}  // namespace clio::asynchronous
