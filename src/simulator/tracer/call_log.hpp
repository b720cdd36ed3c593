#pragma once

#include <string>

#include "src/simulator/tracer/call.hpp"

// Formats the lines of Options::call_log.
namespace clio::tracer {

/// Formats the time, the program, the thread id and the call: `1200 server of n0 5000001 openat(AT_FDCWD, "/etc/hosts", 0x80000)`.
[[nodiscard]] std::string call_in_words(const Call& call);
/// Formats the outcome of a call: its result ("3"), its error ("ENOENT"), "waits" if the call blocks, or "passed" if the simulator passed
/// it on to the real kernel.
[[nodiscard]] std::string outcome_in_words(Outcome outcome);
/// True if the log should show the real kernel's result for this system call number, instead of only the word "passed".
[[nodiscard]] bool shows_real_result(long number);

}  // namespace clio::tracer
