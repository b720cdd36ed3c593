#include "src/simulator/tracer/watchdog.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

namespace clio::tracer {
namespace {

// Each nudge may lead to a probe, which is wasted on a thread that only computes or waits for the core. So the watchdog is slow until it
// has a suspect. A long cycle is found only after many nudges, so a nudge is followed by some fast checks.
constexpr std::chrono::milliseconds kSlowPeriod{50}, kFastPeriod{5}, kAsleepMax{10'000};
constexpr int kFastChecksAfterNudge = 4;
constexpr unsigned kBitsOfId = 22;  // PID_MAX_LIMIT
constexpr std::uint64_t kIdMask = (1U << kBitsOfId) - 1;

struct ThreadUsage {
  char state = 0;  ///< R: it runs, or waits for a CPU. S: it is in a wait that only an event can end
  std::chrono::milliseconds cpu{0};
};

/// proc_pid_stat(5): the state is field 3, user and system time are fields 14 and 15.
ThreadUsage usage_of(pid_t thread) {
  const std::string id = std::to_string(thread);
  std::string line, word;
  std::getline(std::ifstream("/proc/" + id + "/task/" + id + "/stat"), line, '\0');
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  char state = 0;
  long user = 0, system = 0;
  fields >> state;
  for (int field = 4; field < 14; ++field) fields >> word;
  fields >> user >> system;
  return {state, std::chrono::milliseconds((user + system) * 1000 / sysconf(_SC_CLK_TCK))};
}

}  // namespace

void Watchdog::start() {
  over_ = false;
  thread_ = std::thread([this] { watch(); });
}

void Watchdog::stop() {
  if (!thread_.joinable()) return;
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

void Watchdog::expect(pid_t thread, pid_t process, bool nudged) {
  const std::uint64_t wait = ++waits_ << 1 | (nudged ? 1U : 0U);
  awaited_.store((wait << kBitsOfId | static_cast<unsigned>(process)) << kBitsOfId | static_cast<unsigned>(thread),
                 std::memory_order_relaxed);
}

void Watchdog::watch() {
  std::unique_lock lock(mutex_);
  std::uint64_t seen = 0;
  std::chrono::milliseconds asleep{0};
  for (int fast_checks = 0;; fast_checks = std::max(fast_checks - 1, 0)) {
    const std::chrono::milliseconds period = fast_checks > 0 || has_seen_spin_ ? kFastPeriod : kSlowPeriod;
    if (wake_.wait_for(lock, period, [this] { return over_; })) return;
    const std::uint64_t awaited = awaited_.load(std::memory_order_relaxed);
    const auto thread = static_cast<pid_t>(awaited & kIdMask), process = static_cast<pid_t>(awaited >> kBitsOfId & kIdMask);
    const bool lasts = std::exchange(seen, awaited) == awaited && thread != 0, nudged = (awaited >> 2 * kBitsOfId & 1U) != 0;
    const char state = lasts ? usage_of(thread).state : '\0';
    asleep = state == 'S' ? asleep + period : std::chrono::milliseconds(0);
    if (asleep >= kAsleepMax) hang_ = true;
    if (asleep >= kAsleepMax || (nudged && state == 'R' && awaited_.load() == awaited)) {
      syscall(SYS_tgkill, process, thread, SIGSTOP);
      fast_checks = kFastChecksAfterNudge + 1;
    }
  }
}

std::chrono::milliseconds cpu_time_of(pid_t thread) { return usage_of(thread).cpu; }

}  // namespace clio::tracer
