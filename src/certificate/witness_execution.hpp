#pragma once

#include <optional>

#include "checker/limits.hpp"
#include "checker/verdict.hpp"
#include "src/verify/definition.hpp"

namespace clio::certificate {

/// The execution that a witness stands for in a row whose reads do not see all before them, such as causal-convergent: its order, and a
/// source for each read. It is a proposal, which the verifier has to accept. Nothing for other rows and verdicts.
/// Cost: O(n log n), and a second decision where a register's read has several possible sources. Throws LimitReached.
[[nodiscard]] std::optional<verify::Execution> execution_of_witness(const verify::Facts& facts, const Verdict& verdict, Budget& budget);

}  // namespace clio::certificate
