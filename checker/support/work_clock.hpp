#pragma once

#include <chrono>

namespace clio {

/// The CPU time of the calling thread, so a busy machine does not advance it. A thread that waits for other work adds the duration of
/// that work with advance_to(). The clock then shows about the real time that the work takes on an idle machine.
struct WorkClock {
  using duration = std::chrono::nanoseconds;
  using rep = duration::rep;
  using time_point = std::chrono::time_point<WorkClock>;

  /// Accurate to a millisecond. If the system has no CPU clock, as in a browser, it returns real time.
  [[nodiscard]] static time_point now();
  /// Sets this thread's clock forward to `time`, unless it is already later.
  static void advance_to(time_point time);
};

}  // namespace clio
