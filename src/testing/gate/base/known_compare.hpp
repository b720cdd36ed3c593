#pragma once

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

/// Compares a case's known failures with those in the earlier gate (--base). A regression is added to `result.weakenings` if a known
/// failure has become clearly more frequent, or if its `known` entry was edited to be broader. Added and removed entries are listed in
/// `result.changes`. Precondition: both cases have runs.
void compare_known(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
