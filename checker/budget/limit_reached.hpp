#pragma once

#include "checker/limits.hpp"

namespace clio {

/// Thrown to abort work for which a partial result is useless: validating, explaining, or creating a certificate. The code that started the
/// work catches it and gets the reason from the budget. Engines return unknown instead of throwing.
struct LimitReached {};

/// Throws LimitReached if the budget has run out. Use it in loops whose iterations take at most a few microseconds. A null budget has no
/// limits.
inline void stop_if_spent(Budget* budget) {
  if (budget != nullptr && budget->spent()) throw LimitReached{};
}

/// Like stop_if_spent(), but reads the clock on every call. Use it in loops with slower iterations.
inline void stop_if_spent_now(Budget* budget) {
  if (budget != nullptr && budget->spent_now()) throw LimitReached{};
}

}  // namespace clio
