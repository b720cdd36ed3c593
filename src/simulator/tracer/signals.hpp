#pragma once

#include <csignal>
#include <cstdint>
#include <optional>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

[[nodiscard]] inline std::uint64_t bit_of_signal(int number) { return std::uint64_t{1} << (number - 1); }
/// `sender` is the id of a simulated process, or 0.
[[nodiscard]] siginfo_t signal_from(int sender, int number, int code);

/// Call it when the thread goes on with this signal. It carries out SA_RESETHAND, and returns the mask that the thread will have.
[[nodiscard]] std::uint64_t enter_handler(Thread& thread, int signal);
/// At a breakpoint or a step, Linux unblocks SIGTRAP, and resets its action if it was blocked or ignored. This undoes both.
/// `mask` is the thread's from before. `stop` is the wait status of a later stop. If that must not be lost, the action stays reset.
void restore_sigtrap(Thread& thread, std::uint64_t mask, std::optional<int>& stop);

/// Signals wait here, not in the real kernel. One is really sent only at the moment when a thread is about to take it.
class SignalSender {
 public:
  explicit SignalSender(Kernel& kernel) : kernel_(kernel) {}

  /// To the process, or to the one of its threads that has this id. SIGKILL ends it at once.
  void send(Process& process, const siginfo_t& signal, int thread = 0);
  /// Before a thread runs: has it take a signal that it does not block.
  void deliver(Thread& thread);
  /// Ends a waiting call if a signal is to be handled now, and sets its result.
  [[nodiscard]] bool interrupt(Call& call);

  /// Removes the first waiting signal of the set that the thread may take.
  [[nodiscard]] static std::optional<siginfo_t> take(Thread& thread, std::uint64_t set);
  /// The set of waiting signals; without those for other threads, if `thread` is given.
  [[nodiscard]] static std::uint64_t waiting(const Process& process, int thread = 0);

 private:
  std::optional<siginfo_t> next_handled(Thread& thread, std::uint64_t blocked);
  void choose_thread(Process& process, PendingSignal& signal);
  /// SIGCONT continues it; any other signal stops it.
  void stop_or_continue(Process& process, int number);

  Kernel& kernel_;
};

}  // namespace clio::tracer
