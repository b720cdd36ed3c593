#pragma once

#include <linux/filter.h>
#include <sched.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// Starts shells under the tracer. While this object exists, the calling thread and all processes that it starts are pinned to one core,
/// which makes ptrace stops several times cheaper. This process also adopts orphaned processes during that time.
class Spawner {
 public:
  /// Throws Error.
  Spawner(const CallTable& table, Watchdog& watchdog);
  ~Spawner();
  Spawner(const Spawner&) = delete;
  Spawner& operator=(const Spawner&) = delete;

  /// Starts `/bin/sh -c line` and stops it at its first instruction. The shell's standard streams are simulated, so its real descriptors 0
  /// to 2 are only placeholders. Throws Error.
  [[nodiscard]] Tracee spawn(std::string line, const std::string& folder, std::vector<std::string> environment);
  /// False if the system does not allow disabling address randomization.
  [[nodiscard]] static bool fixes_addresses();
  /// take_core() pins the calling thread to a core, and leave_core() unpins it. A process that has taken a snapshot unpins itself, so that
  /// only the forked child that continues the run occupies a core.
  void take_core();
  void leave_core();

 private:
  Watchdog& watchdog_;
  std::vector<sock_filter> filter_;
  cpu_set_t cores_before_{};
  int core_lease_ = -1;
  int subreaper_before_ = 0;
};

/// Returns the name of a system call, such as "epoll_wait", or its number if libseccomp does not know the call.
[[nodiscard]] std::string name_of_call(long number);

}  // namespace clio::tracer
