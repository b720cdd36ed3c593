#pragma once

#include "src/testing/gate/result.hpp"

// What --base does differently for maelstrom subjects (docs/maelstrom.md).
namespace clio::gate {

/// A weaker --consistency-models or --availability is added to the weakenings of `result`.
void compare_maelstrom_promises(const CaseResult& before, const CaseResult& now, GateResult& result);

}  // namespace clio::gate
