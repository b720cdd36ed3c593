#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::transactional {

/// One way to split the transactions of a history into parts that ran at about the same time.
struct TimeParts {
  std::span<const Time> guessed_times;  ///< by operation; if empty, the split uses call times, or else file order
  std::size_t length = 0;               ///< the number of transactions in a part
  std::size_t shift = 0;                ///< the first part is shorter by this many transactions
};

/// Returns *conflicts*: sets of operations that violate the model if each read has the source that `sources` guesses for it. It splits the
/// history as `parts` specifies and checks each part separately, which reveals many wrong guesses in one pass. A check of the whole history
/// reveals only a few, so correcting all guesses that way would take quadratic time.
///
/// `only` lists the operations to consider, sorted; if it is empty, all are considered. Cost: O(n log n), plus the cost of checking each
/// part. Precondition: the object is a register, and compare-and-sets of unknown outcome do not count as reads.
[[nodiscard]] std::vector<std::vector<OpId>> local_conflicts(const Accesses& accesses, const Model& model, std::span<const OpId> sources,
                                                             std::span<const OpId> only, const TimeParts& parts, Budget& budget);

}  // namespace clio::transactional
