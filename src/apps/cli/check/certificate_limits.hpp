#pragma once

#include <chrono>

#include "checker/limits.hpp"

namespace clio {

/// Returns the time and memory limits for creating a certificate of a verdict. `limits` are the limits of the check that reached the
/// verdict, and `spent` is how long that check took.
/// The certificate gets the full time limit if the check used at most half of it. Any time that the check used beyond that half is
/// deducted, down to a quarter of the limit. For example, with a limit of 60 s, a check of 50 s leaves 40 s for the certificate.
/// The memory limit applies to the growth of the whole process from now on, because the solver and the verifier do not track their own
/// memory. Only one certificate may be created at a time.
[[nodiscard]] Limits limits_of_certificate(Limits limits, std::chrono::nanoseconds spent);

}  // namespace clio
