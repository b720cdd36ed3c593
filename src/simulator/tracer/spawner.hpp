#pragma once

#include <linux/filter.h>
#include <sched.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/image/first_process.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// Starts programs under the tracer. While this object exists, the calling thread and all processes that it starts are pinned to one core,
/// which makes ptrace stops several times cheaper. This process also adopts orphaned processes during that time.
class Spawner {
 public:
  /// Borrows both arguments. Throws Error.
  Spawner(const CallTable& table, Watchdog& watchdog);
  ~Spawner();
  Spawner(const Spawner&) = delete;
  Spawner& operator=(const Spawner&) = delete;

  /// Starts the process and stops it at its first instruction. Its standard streams are simulated, so its real descriptors 0 to 2 are only
  /// placeholders. Throws Error.
  [[nodiscard]] Tracee spawn(const FirstProcess& first);
  /// False if the system does not allow disabling address randomization.
  [[nodiscard]] static bool fixes_addresses();
  /// take_core() pins the calling thread to a core, and leave_core() unpins it. A process that has taken a snapshot unpins itself, so that
  /// only the forked child that continues the run occupies a core.
  void take_core();
  void leave_core();

 private:
  const CallTable& table_;
  Watchdog& watchdog_;
  std::vector<sock_filter> filter_, filter_in_images_;  ///< the second is built when it is first needed
  cpu_set_t cores_before_{};
  int core_lease_ = -1;
  int subreaper_before_ = 0;
};

/// Returns the name of a system call, such as "epoll_wait", or its number if libseccomp does not know the call.
[[nodiscard]] std::string name_of_call(long number);

}  // namespace clio::tracer
