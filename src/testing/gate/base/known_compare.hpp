#pragma once

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

/// Compares a case's `known` entries with those in the earlier gate (--base). An entry that was edited to be broader is added to
/// `result.weakenings`. Added, removed and otherwise edited entries are listed in `result.changes`.
void compare_known_entries(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
