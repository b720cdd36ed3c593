#pragma once

#include <optional>

#include "checker/limits.hpp"
#include "checker/verdict.hpp"
#include "src/analysis/verify/definition.hpp"

namespace clio::certificate {

/// The execution behind a satisfied verdict: a source for each read and an order for each view. It comes from the verdict's witness, or
/// from the engine that decided the model or a stronger one. It is a proposal, which the verifier has to accept. Nothing if none is at
/// hand. Cost: O(n log n), again for each process that has its own order, and a second decision unless the witness tells the sources.
/// Throws LimitReached.
[[nodiscard]] std::optional<verify::Execution> execution_of_witness(const verify::Facts& facts, const Verdict& verdict, Budget& budget);

}  // namespace clio::certificate
