#pragma once

#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/scans/ranges.hpp"

namespace clio::scans {

/// For each ok write, the reads and scans that *object* to it: their results would be wrong if the key still had the written value. Indexed
/// by the write's OpId. A list omits reads that precede the write in real time, and reads that began after the value was certainly
/// overwritten.
using Objections = std::vector<std::vector<OpId>>;

/// Computes the Objections. `transactions` must contain the first operation of each ok transaction, sorted by call. Throws LimitReached.
[[nodiscard]] Objections objections_to_writes(const BaseRelations& relations, const Ranges& ranges, std::span<const OpId> transactions,
                                              Budget& budget);

/// True if the result of a scan, read or compare-and-set is consistent with the key at `rank` having this value.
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
