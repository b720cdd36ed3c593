#include "src/tracer/watchdog.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <sstream>
#include <string>

namespace clio::tracer {
namespace {

constexpr auto kWatchEvery = std::chrono::milliseconds(100);
constexpr int kLooksAsleepMax = 100;

struct ThreadUsage {
  bool asleep = false;  ///< in a wait that only an event can end; not for a disk, and not for a CPU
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
  return {state == 'S', std::chrono::milliseconds((user + system) * 1000 / sysconf(_SC_CLK_TCK))};
}

}  // namespace

Watchdog::~Watchdog() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

void Watchdog::watch() {
  std::unique_lock lock(mutex_);
  std::uint64_t seen = 0;
  std::chrono::milliseconds cpu_then{0};
  int looks_asleep = 0;
  while (!wake_.wait_for(lock, kWatchEvery, [this] { return over_; })) {
    const std::uint64_t awaited = awaited_.load(std::memory_order_relaxed);
    const auto thread = static_cast<pid_t>(awaited & 0xffffffffU);
    if (thread == 0) continue;
    const ThreadUsage usage = usage_of(thread);
    if (awaited != seen) seen = awaited, cpu_then = usage.cpu, looks_asleep = 0;
    looks_asleep = usage.asleep ? looks_asleep + 1 : 0;
    if (usage.cpu - cpu_then < spin_limit_ && looks_asleep < kLooksAsleepMax) continue;
    finding_ = usage.asleep ? Finding::hangs : Finding::spins;
    syscall(SYS_tkill, thread, SIGSTOP);  // the stop wakes the tracer
    return;
  }
}

}  // namespace clio::tracer
