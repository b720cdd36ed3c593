#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace clio::tracer {

/// Interrupts a thread with SIGSTOP if the thread runs or blocks for too long without stopping for the tracer. Once a thread has been
/// computing for a long time, it is interrupted every few milliseconds. A thread that is blocked in the real kernel is interrupted after
/// ten seconds.
class Watchdog {
 public:
  Watchdog() { start(); }
  ~Watchdog() { stop(); }
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  /// Precondition: the watchdog is stopped.
  void start();
  void stop();

  /// Sets the thread that the tracer is now waiting for, or 0 for none. The thread's computations are interrupted only if `nudged` is true.
  void expect(pid_t thread, pid_t process = 0, bool nudged = false);
  /// Records that a thread was found spinning. That is likely to happen again, so the watchdog interrupts computations sooner from now on.
  void note_spin() { has_seen_spin_ = true; }
  [[nodiscard]] bool has_found_a_hang() const { return hang_.load(); }

 private:
  void watch();

  std::uint64_t waits_ = 0;
  std::atomic<std::uint64_t> awaited_ = 0;  ///< packs the sequence number of the wait and the arguments of expect()
  std::atomic<bool> hang_ = false, has_seen_spin_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool over_ = false;
  std::thread thread_;
};

/// Returns the CPU time that a real thread has used so far. Unlike elapsed time, CPU time does not grow when the machine is busy.
[[nodiscard]] std::chrono::milliseconds cpu_time_of(pid_t thread);

}  // namespace clio::tracer
