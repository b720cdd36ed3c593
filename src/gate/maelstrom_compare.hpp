#pragma once

#include "src/gate/result.hpp"

// What --base does differently for maelstrom subjects (docs/gate.md). Both functions add to the weakenings and changes of `result`.
namespace clio::gate {

/// A weaker --consistency-models or --availability is a weakening.
void compare_maelstrom_promises(const CaseResult& before, const CaseResult& now, GateResult& result);

/// Availability, latencies and messages. A figure is a weakening if it is worse by more than its margins and the spread of the runs.
void compare_maelstrom_figures(const CaseResult& before, const CaseResult& now, const Tolerances& tolerances, GateResult& result);

}  // namespace clio::gate
