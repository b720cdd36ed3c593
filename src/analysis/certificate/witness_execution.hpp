#pragma once

#include <optional>

#include "checker/limits.hpp"
#include "checker/verdict.hpp"
#include "src/analysis/verify/definition.hpp"

namespace clio::certificate {

/// Returns the evidence for a satisfied verdict, in the form that the verifier checks: the source of each read, and the orders in which the
/// operations took effect. The evidence comes from the verdict's witness, or from the engine that decided this model or a stronger model.
/// This function does not verify the evidence. Returns `nullopt` if no evidence is available. Throws LimitReached.
/// Cost: O(n log n), or that much per process if the model allows each process a different order. If the witness does not determine the
/// sources, the model is also decided again.
[[nodiscard]] std::optional<verify::Execution> execution_of_witness(const verify::Facts& facts, const Verdict& verdict, Budget& budget);

}  // namespace clio::certificate
