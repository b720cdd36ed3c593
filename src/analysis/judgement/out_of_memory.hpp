#pragma once

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Returns the error to report if memory runs out while no model is being checked. The history then counts as undecided, not as bad input.
[[nodiscard]] inline InputError out_of_memory() {
  return {.line = 0, .message = "not checked: out of memory", .kind = InputError::Kind::out_of_memory};
}

}  // namespace clio
