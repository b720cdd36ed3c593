#pragma once

#include <optional>

#include "checker/limits.hpp"
#include "checker/verdict.hpp"
#include "src/analysis/verify/definition.hpp"

namespace clio::certificate {

/// Returns an execution that justifies a satisfied verdict: a source for each read, and an order for each view. The execution comes from
/// the verdict's witness, or from the engine that decided this model or a stronger model. It has not been verified yet. Returns `nullopt`
/// if no execution is available. Throws LimitReached.
/// Cost: O(n log n) for each process that has its own order. If the witness does not determine the sources, the model is also decided
/// again.
[[nodiscard]] std::optional<verify::Execution> execution_of_witness(const verify::Facts& facts, const Verdict& verdict, Budget& budget);

}  // namespace clio::certificate
