#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"

// The changed histories by which the rows are defined (docs/semantics.md). Each is a changed_view(): it borrows its history, and
// operations keep their ids. What is left out has the status `fail`.
namespace clio::asynchronous {

/// For bounded-staleness: the call of every read is `bound` earlier. Precondition: the history is timed.
[[nodiscard]] History with_earlier_reads(const History& history, Time bound);

/// For convergence: the final reads, and before them the ok updates in any order. Times only keep their order.
/// Updates that cannot matter are left out, and a counter's additions get an order, because every order gives the same sum.
[[nodiscard]] History settled_history(const History& history, std::span<const OpId> final_reads);

/// For "nothing from nowhere": all updates have an unknown outcome, and the reads in `left_out` are left out.
[[nodiscard]] History with_unknown_updates(const History& history, std::span<const OpId> left_out);

/// Some operations of a set or list, as if it had only these elements: the other updates are left out, and reads do not show the others.
/// A history that is linearizable stays so. `operations` and `elements` are sorted.
[[nodiscard]] SubHistory projected(const History& history, std::span<const OpId> operations, std::span<const Value> elements);

/// The ids that operations of a part have in the whole.
[[nodiscard]] std::vector<OpId> in_whole(const SubHistory& part, std::vector<OpId> operations);

}  // namespace clio::asynchronous
