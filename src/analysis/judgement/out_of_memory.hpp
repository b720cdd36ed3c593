#pragma once

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// The error of a history that could not be judged because an allocation failed outside a decision. It counts as undecided, not as bad
/// input.
[[nodiscard]] inline InputError out_of_memory() {
  return {.line = 0, .message = "not judged: out of memory", .kind = InputError::Kind::out_of_memory};
}

}  // namespace clio
