#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace clio::tracer {

/// Stops a thread that does not come back to the tracer. It counts the thread's CPU time, so a loaded machine does not alarm it.
class Watchdog {
 public:
  enum class Finding : std::uint8_t { none, spins, hangs };

  explicit Watchdog(std::chrono::milliseconds spin_limit) : spin_limit_(spin_limit), thread_([this] { watch(); }) {}
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  /// The tracer waits for this thread from now on; 0: for none.
  void expect(pid_t thread) { awaited_.store(++waits_ << 32 | static_cast<std::uint32_t>(thread), std::memory_order_relaxed); }
  [[nodiscard]] Finding finding() const { return finding_.load(); }

 private:
  void watch();

  const std::chrono::milliseconds spin_limit_;
  std::uint64_t waits_ = 0;
  std::atomic<std::uint64_t> awaited_ = 0;  ///< the number of the wait, and the thread
  std::atomic<Finding> finding_ = Finding::none;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool over_ = false;
  std::thread thread_;
};

}  // namespace clio::tracer
