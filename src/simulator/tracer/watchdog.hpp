#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace clio::tracer {

/// Sends SIGSTOP to a thread that does not come back to the tracer: every few milliseconds once it has computed for a while, and if it
/// has slept in the real kernel for ten seconds.
class Watchdog {
 public:
  Watchdog() { start(); }
  ~Watchdog() { stop(); }
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  /// Precondition: it is stopped.
  void start();
  void stop();

  /// The tracer waits for this thread from now on; 0: for none. Unless it is `nudged`, it may compute undisturbed.
  void expect(pid_t thread, pid_t process = 0, bool nudged = false);
  /// A program that has spun will probably spin again, so from now on a computing thread gets its first SIGSTOP sooner.
  void note_spin() { has_seen_spin_ = true; }
  [[nodiscard]] bool has_found_a_hang() const { return hang_.load(); }

 private:
  void watch();

  std::uint64_t waits_ = 0;
  std::atomic<std::uint64_t> awaited_ = 0;  ///< the number of the wait, and the arguments of expect()
  std::atomic<bool> hang_ = false, has_seen_spin_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool over_ = false;
  std::thread thread_;
};

/// What a real thread has used so far. Unlike the time on a clock, it does not grow with the machine's load.
[[nodiscard]] std::chrono::milliseconds cpu_time_of(pid_t thread);

}  // namespace clio::tracer
