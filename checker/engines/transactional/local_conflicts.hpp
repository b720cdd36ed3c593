#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::transactional {

/// One way to cut the transactions of a history into parts that ran at about the same time.
struct TimeParts {
  std::span<const Time> guessed_times;  ///< by operation; empty: the calls count, or else the file's order
  std::size_t length = 0;               ///< of a part, in transactions
  std::size_t shift = 0;                ///< the first part is so much shorter
};

/// Conflicts of a choice of sources, as a Ruling has them, that lie within one part each.
///
/// A theory names a few conflicts for each pass over the history. A long history has wrong guesses all along it, so a search that learns
/// only these takes quadratic time. `only`: the operations that count, sorted; empty: all. Cost: O(n log n) and the theory's on each part.
/// Precondition: the object is a register, and no unknown compare-and-set reads.
[[nodiscard]] std::vector<std::vector<OpId>> local_conflicts(const Accesses& accesses, const Model& model, std::span<const OpId> sources,
                                                             std::span<const OpId> only, const TimeParts& parts, Budget& budget);

}  // namespace clio::transactional
