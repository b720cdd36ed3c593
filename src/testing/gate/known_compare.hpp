#pragma once

#include "src/testing/gate/result.hpp"

namespace clio::gate {

/// Adds a weakening for each known failure that has become clearly more frequent, and a change for each entry that is new or gone.
/// Precondition: both cases have runs.
void compare_known(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
