#pragma once

#include <linux/filter.h>
#include <sched.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// Starts shells under the tracer. While it lives, its thread and all that it starts share one core, which makes a stop several times
/// cheaper, and orphans become children of this process.
class Spawner {
 public:
  /// Throws Error.
  Spawner(const CallTable& table, Watchdog& watchdog);
  ~Spawner();
  Spawner(const Spawner&) = delete;
  Spawner& operator=(const Spawner&) = delete;

  /// Runs `/bin/sh -c line` up to its first instruction. Its standard streams are placeholders. Throws Error.
  [[nodiscard]] Tracee spawn(std::string line, const std::string& folder, std::vector<std::string> environment);
  /// False where the system does not let it turn address randomization off.
  [[nodiscard]] static bool fixes_addresses();
  /// A snapshot leaves its core to others while no branch runs.
  void take_core();
  void leave_core();

 private:
  Watchdog& watchdog_;
  std::vector<sock_filter> filter_;
  cpu_set_t cores_before_{};
  int core_lease_ = -1;
  int subreaper_before_ = 0;
};

/// "epoll_wait", or the number of a call that libseccomp does not know.
[[nodiscard]] std::string name_of_call(long number);

}  // namespace clio::tracer
