#pragma once

#include "src/testing/gate/results/result.hpp"

// The part of the --base comparison that is specific to maelstrom subjects (docs/maelstrom.md).
namespace clio::gate {

/// Adds a regression to `result.weakenings` if --consistency-models or --availability is less strict than it was in the earlier gate.
void compare_maelstrom_promises(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
