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

/// What to write to the standard error of a program whose real `thread` has stopped at a signal that is about to end it: a line that
/// names the signal, and one for each of its first frames. Empty if the signal is no crash, or if libdw is missing.
[[nodiscard]] std::string crash_report(pid_t thread, int signal);

/// As DeadlySignal::frames, from the instruction at `address` on, where a signal has interrupted the stopped thread. Nothing if the thread
/// has since gone on from there, or if libdw is missing. `caller` is as in TakenSignal.
[[nodiscard]] std::optional<std::vector<SignalFrame>> frames_below(pid_t thread, std::uint64_t address, std::uint64_t caller);

/// By file and offset. Looking one up in the debug information of a large program takes a tenth of a second.
using KnownPlaces = std::map<std::pair<std::string, std::uint64_t>, std::string>;

/// Where the stopped thread stands, outside of the standard library: "store.cpp:98 (called from main.cpp:20)". Without debug information it
/// has functions or offsets. It needs libdw.
[[nodiscard]] std::string place_in_source(pid_t thread, KnownPlaces& known);

}  // namespace clio::tracer
