#pragma once

#include "checker/limits.hpp"

namespace clio {

/// Unwinds work that has no use for a partial result: validating, telling a story, making a certificate. Whoever started the work catches
/// it, and asks the budget for the reason. Engines answer unknown instead.
struct LimitReached {};

/// For steps of up to some microseconds. A null budget has no limits.
inline void stop_if_spent(Budget* budget) {
  if (budget != nullptr && budget->spent()) throw LimitReached{};
}

/// For longer steps: looks at the clock every time.
inline void stop_if_spent_now(Budget* budget) {
  if (budget != nullptr && budget->spent_now()) throw LimitReached{};
}

}  // namespace clio
