#pragma once

#include "src/testing/gate/result.hpp"

namespace clio::gate {

/// Compares a case's known failures with those in the earlier gate (--base). A known failure that has become clearly more frequent, or
/// whose `known` entry now matches more failures, is added to `result.weakenings`. Added and removed entries are listed in
/// `result.changes`. Precondition: both cases have runs.
void compare_known(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
