#pragma once

#include <span>
#include <vector>

#include "checker/minimise/decide.hpp"
#include "checker/minimise/likeliest_sources.hpp"

namespace clio {

/// The operation that is most likely at fault in a counterexample on a register. A *reading* is an ok read or compare-and-set.
struct Suspect {
  OpId reading = kNoOp;              ///< the read or compare-and-set whose result is most likely wrong; kNoOp if there is none
  OpId lost = kNoOp;                 ///< an acknowledged write that was probably lost; kNoOp if one wrong result is likelier
  std::vector<OpId> missed_by = {};  ///< the first one or two readings that missed `lost`
};

/// Finds the most likely culprit. For each candidate, it ignores one result or drops one write, and tests whether the nearby operations
/// become linearizable. If the history has no times, the suspect is the last reading. Precondition: the history has no transactions.
[[nodiscard]] Suspect suspect_in(const LikeliestSources& sources, const Model& model, std::span<const OpId> core, const Decide& decide,
                                 Budget& budget);

}  // namespace clio
