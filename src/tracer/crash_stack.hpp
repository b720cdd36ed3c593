#pragma once

#include <sys/types.h>

#include <csignal>
#include <string>

namespace clio::tracer {

[[nodiscard]] inline bool is_signal_of_crash(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL || signal == SIGABRT || signal == SIGTRAP;
}

/// What to write to the standard error of a program whose real `thread` has stopped at a signal that is about to end it: a line that
/// names the signal, and one for each of its first frames. Empty if the signal is no crash, or if libdw is missing.
[[nodiscard]] std::string crash_report(pid_t thread, int signal);

}  // namespace clio::tracer
