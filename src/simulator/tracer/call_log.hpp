#pragma once

#include <string>

#include "src/simulator/tracer/call.hpp"

// Formats the lines of Options::call_log.
namespace clio::tracer {

/// `1200 server of n0 5000001 openat(AT_FDCWD, "/etc/hosts", 0x80000)`: the time, the program, the thread and the call.
[[nodiscard]] std::string call_in_words(const Call& call);
/// Formats the outcome of a call as in "3", "ENOENT", "waits" or "passed".
[[nodiscard]] std::string outcome_in_words(Outcome outcome);
/// True if the log shows the real kernel's result for this system call instead of "passed".
[[nodiscard]] bool shows_real_result(long number);

}  // namespace clio::tracer
