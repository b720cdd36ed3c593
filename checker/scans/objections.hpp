#pragma once

#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/scans/ranges.hpp"

namespace clio::scans {

/// By operation: for an ok write, the reads and scans that may follow it in real time, and whose answer is wrong while its key holds its
/// value. A list ends where real time shows that the value must have been overwritten.
using Objections = std::vector<std::vector<OpId>>;

/// `transactions` has the first operation of each ok transaction, sorted by call. Throws LimitReached.
[[nodiscard]] Objections objections_to_writes(const BaseRelations& relations, const Ranges& ranges, std::span<const OpId> transactions,
                                              Budget& budget);

/// Whether the answer of a scan, read or compare-and-set is right for one of its keys if that key holds this value.
[[nodiscard]] inline bool answer_fits(const History& history, const Ranges& ranges, OpId op, Rank rank, ValueId value) {
  if (history.kind(op) == Kind::scan) return ranges.fits(ranges.of(op), rank, value);
  if (history.kind(op) == Kind::read) return value == history.value(op);
  return (value == history.expected(op)) == may_write(history, op);
}

/// The position after the last operation of the transaction that begins with `first`.
[[nodiscard]] inline std::size_t end_of_transaction(const History& history, OpId first) {
  return index(first) + history.length_of(history.transaction(first));
}

}  // namespace clio::scans
