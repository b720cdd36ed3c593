#pragma once

#include <span>
#include <vector>

#include "checker/explain/explain.hpp"
#include "checker/explain/likeliest_sources.hpp"

namespace clio {

/// Which operation of a register's counterexample is most likely at fault.
struct Suspect {
  OpId reading = kNoOp;              ///< the answer that is most likely wrong; kNoOp if the counterexample has none
  OpId lost = kNoOp;                 ///< an acknowledged write whose loss explains more than one wrong answer would
  std::vector<OpId> missed_by = {};  ///< the first one or two readings that missed `lost`
};

/// Looks at the operations around the counterexample for the one fault that explains them all. Without times it takes the last reading.
/// Precondition: the history has no transactions.
[[nodiscard]] Suspect suspect_in(const LikeliestSources& sources, const Model& model, std::span<const OpId> core, const Decide& decide,
                                 Budget& budget);

}  // namespace clio
