#pragma once

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Returns the error for an allocation that failed outside the check of a model. The history then counts as undecided, not as bad input.
[[nodiscard]] inline InputError out_of_memory() {
  return {.line = 0, .message = "not checked: out of memory", .kind = InputError::Kind::out_of_memory};
}

}  // namespace clio
