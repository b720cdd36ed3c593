#pragma once

#include <csignal>
#include <cstdint>
#include <optional>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

[[nodiscard]] inline std::uint64_t bit_of_signal(int number) { return std::uint64_t{1} << (number - 1); }
/// Builds the siginfo for a signal. `sender` is the id of a simulated process, or 0.
[[nodiscard]] siginfo_t signal_from(int sender, int number, int code);

/// Call this when delivering a signal to the thread. Applies SA_RESETHAND, and returns the signal mask under which the handler will run.
[[nodiscard]] std::uint64_t enter_handler(Thread& thread, int signal);
/// At a breakpoint or a single step, Linux unblocks SIGTRAP and may reset its action to the default. This function undoes both changes.
/// `mask` is the thread's previous signal mask.
///
/// If the thread has since stopped for another reason, pass its wait status in `stop`; only the mask is then restored. As an exception, a
/// SIGSTOP from the watchdog is ignored, and the function may clear it from `stop`.
void restore_sigtrap(Thread& thread, std::uint64_t mask, std::optional<int>& stop);

/// Delivers signals to simulated processes. Pending signals are queued in the simulator, not in the real kernel. A real signal is sent only
/// when a thread is about to receive it.
class SignalSender {
 public:
  explicit SignalSender(Kernel& kernel) : kernel_(kernel) {}

  /// Sends a signal to the process or, if `thread` is not 0, to the thread with that id. SIGKILL kills the process immediately.
  void send(Process& process, const siginfo_t& signal, int thread = 0);
  /// Call this before a thread runs. Delivers a pending signal that the thread does not block.
  void deliver(Thread& thread);
  /// If a signal must be handled now, interrupts the waiting system call, sets the call's result, and returns true.
  [[nodiscard]] bool interrupt(Call& call);

  /// Removes and returns the first pending signal in `set` that the thread may receive.
  [[nodiscard]] static std::optional<siginfo_t> take(Thread& thread, std::uint64_t set);
  /// Returns the set of pending signals. If `thread` is not 0, signals directed at other threads are excluded.
  [[nodiscard]] static std::uint64_t waiting(const Process& process, int thread = 0);

 private:
  std::optional<siginfo_t> next_handled(Thread& thread, std::uint64_t blocked);
  void choose_thread(Process& process, PendingSignal& signal);
  /// Continues the process if `number` is SIGCONT, and otherwise stops the process.
  void stop_or_continue(Process& process, int number);

  Kernel& kernel_;
};

}  // namespace clio::tracer
