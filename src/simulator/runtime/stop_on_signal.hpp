#pragma once

#include <atomic>
#include <csignal>
#include <string>

namespace clio {

/// The signal that tells a run to stop and return partial results because its time is up. Shells and servers receive the signal too, but
/// ignore SIGURG by default.
inline constexpr int kLimitSignal = SIGURG;

/// Returns the reason to report for a run that this signal stopped.
[[nodiscard]] std::string stop_text(int signal);

/// While this object exists, SIGINT, SIGTERM and kLimitSignal request a graceful stop. A second signal kills the program immediately,
/// unless it arrives within a second of the first. (`timeout`, for example, signals both the program and its process group.) Nested
/// instances have no effect, so an outer instance can catch signals that arrive between two runs.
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
