#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace clio::tracer {

/// Returns control to the tracer, by sending SIGSTOP, when a simulated thread does not stop by itself. A long computation is interrupted
/// every few milliseconds. A thread that is blocked in the real kernel is interrupted after ten seconds.
class Watchdog {
 public:
  Watchdog() { start(); }
  ~Watchdog() { stop(); }
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  /// Precondition: the watchdog is stopped.
  void start();
  void stop();

  /// Sets the thread to watch, or 0 for none. If `nudged` is false, the thread is interrupted only when it blocks, not when it computes.
  void expect(pid_t thread, pid_t process = 0, bool nudged = false);
  /// Records that a thread was found spinning. That is likely to happen again, so the watchdog interrupts computations sooner from now on.
  void note_spin() { has_seen_spin_ = true; }
  [[nodiscard]] bool has_found_a_hang() const { return hang_.load(); }

 private:
  void watch();

  std::uint64_t waits_ = 0;
  std::atomic<std::uint64_t> awaited_ = 0;  ///< the arguments of the latest expect(), packed with a count of its calls
  std::atomic<bool> hang_ = false, has_seen_spin_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool over_ = false;
  std::thread thread_;
};

/// Returns the CPU time that a real thread has used so far. Unlike elapsed time, it excludes time spent waiting for a busy machine.
[[nodiscard]] std::chrono::milliseconds cpu_time_of(pid_t thread);

}  // namespace clio::tracer
