#pragma once

#include <atomic>
#include <csignal>
#include <string>

namespace clio {

/// The signal that tells a run to stop and return partial results because its time is up. SIGURG is used because the run's shells and
/// servers receive the signal too, and they ignore SIGURG by default.
inline constexpr int kLimitSignal = SIGURG;

/// Returns the message that says why `signal` stopped a run, such as "stopped by signal 2".
[[nodiscard]] std::string stop_text(int signal);

/// While this object exists, SIGINT, SIGTERM and kLimitSignal request a graceful stop. A second signal kills the program, unless it arrives
/// within a second of the first, because the `timeout` command can deliver its signal twice.
/// If instances are nested, only the outermost has an effect. Use an outer instance to catch signals between two runs.
class StopOnSignal {
 public:
  StopOnSignal();
  ~StopOnSignal();
  StopOnSignal(const StopOnSignal&) = delete;
  StopOnSignal& operator=(const StopOnSignal&) = delete;

  /// The signal that was received, or 0.
  [[nodiscard]] static const std::atomic<int>& number();
  /// True once a signal has been received.
  [[nodiscard]] static const std::atomic<bool>& asked();
};

}  // namespace clio
