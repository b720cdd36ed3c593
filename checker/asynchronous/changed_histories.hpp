#pragma once

#include <span>

#include "checker/history/history.hpp"

// The changed histories by which the rows are defined (docs/semantics.md). Each is a changed_view(): it borrows its history, and
// operations keep their ids. What is left out has the status `fail`.
namespace clio::asynchronous {

/// For bounded-staleness: the call of every read is `bound` earlier, which also frees it from its process unless `bound` is 0.
/// A process's updates keep their order. Precondition: the history is timed.
[[nodiscard]] History with_earlier_reads(const History& history, Time bound);

/// For convergence: the final reads, and before them the ok updates in any order. Times only keep their order.
/// Updates that cannot matter are left out, and a counter's additions get an order, because every order gives the same sum.
[[nodiscard]] History settled_history(const History& history, std::span<const OpId> final_reads);

/// For "nothing from nowhere": all updates have an unknown outcome, and the reads in `left_out` are left out.
[[nodiscard]] History with_unknown_updates(const History& history, std::span<const OpId> left_out);

/// The same for what an ok compare-and-set has found: it stays as it is, and all reads are left out.
[[nodiscard]] History with_cas_alone(const History& history, OpId cas);

/// For explaining: the ok reads outside `core` (sorted) are left out.
[[nodiscard]] History with_reads_of(const History& history, std::span<const OpId> core);

}  // namespace clio::asynchronous
