#pragma once

#include <chrono>

#include "checker/limits.hpp"

namespace clio {

/// The limits for making the certificate of a verdict that has taken `spent` under `limits`. The certificate gets the time limit anew,
/// less what the verdict took beyond half of it, and at least a quarter. The process may grow by the memory limit from now on. That is
/// measured, because the solver and the verifier keep no account. Only one certificate may be made at a time.
[[nodiscard]] Limits limits_of_certificate(Limits limits, std::chrono::nanoseconds spent);

}  // namespace clio
