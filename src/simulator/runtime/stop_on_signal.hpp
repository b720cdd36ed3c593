#pragma once

#include <atomic>
#include <csignal>
#include <string>

namespace clio {

/// Tells a run that its time is over, so that it hands over what it has. Shells and servers get it too, and ignore it by default.
inline constexpr int kLimitSignal = SIGURG;

/// Why a run has ended that this signal has stopped.
[[nodiscard]] std::string stop_text(int signal);

/// While it lives, SIGINT, SIGTERM and kLimitSignal only ask to stop; another one, a second or more later, ends the program at once.
/// (Signals often come twice at once: `timeout` sends them to the program and then to its group.) One that is made while another lives in
/// the same process changes nothing, so no signal is forgotten between the runs of a series.
class StopOnSignal {
 public:
  StopOnSignal();
  ~StopOnSignal();
  StopOnSignal(const StopOnSignal&) = delete;
  StopOnSignal& operator=(const StopOnSignal&) = delete;

  /// The signal that came, or 0.
  [[nodiscard]] static const std::atomic<int>& number();
  /// Whether one came.
  [[nodiscard]] static const std::atomic<bool>& asked();
};

}  // namespace clio
