#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/deadly_signal.hpp"

namespace clio::tracer {

[[nodiscard]] inline bool is_signal_of_crash(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL || signal == SIGABRT || signal == SIGTRAP;
}

/// Formats a crash report, which the caller writes to the program's standard error. It has one line that names the signal, and one for each
/// of the innermost stack frames. `thread` is the real id of a thread that is stopped at the fatal signal. Returns "" if the signal does
/// not indicate a crash.
[[nodiscard]] std::string crash_report(pid_t thread, int signal);

/// Returns the stack trace of a crash, for DeadlySignal::frames. The trace starts at `address`, where the signal interrupted the thread.
/// Returns nullopt if no stack frame is at `address`, for example because the thread survived the signal.
/// `caller` is normally 0. If the thread called a null function pointer, pass that call's return address, so that the trace shows the call.
[[nodiscard]] std::optional<std::vector<SignalFrame>> frames_below(pid_t thread, std::uint64_t address, std::uint64_t caller);

/// Caches source locations by file and offset. One lookup in the debug information of a large program takes a tenth of a second.
using KnownPlaces = std::map<std::pair<std::string, std::uint64_t>, std::string>;

/// Returns the source location of the stopped thread, skipping stack frames in the standard library: "store.cpp:98 (called from
/// main.cpp:20)". Without debug information it shows functions or offsets instead.
[[nodiscard]] std::string place_in_source(pid_t thread, KnownPlaces& known);

}  // namespace clio::tracer
