#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "src/apps/cli/command.hpp"

namespace clio {

/// Reports the progress of many runs on standard error. On a terminal it updates one line in place. Otherwise it prints a line after 20 s,
/// and then once a minute.
class WorkProgress {
 public:
  explicit WorkProgress(Console& console) : console_(console) {}
  ~WorkProgress();
  WorkProgress(const WorkProgress&) = delete;
  WorkProgress& operator=(const WorkProgress&) = delete;

  /// Updates the progress line if an update is due. Only then is `text` called, with the number of seconds since the work began.
  void show(const std::function<std::string(double seconds)>& text);
  /// Prints a permanent line, which the progress line does not overwrite.
  void say(const std::string& text);

 private:
  using Clock = std::chrono::steady_clock;
  Console& console_;
  const Clock::time_point begin_ = Clock::now();
  std::optional<Clock::time_point> last_;
};

/// Returns a text such as "120 of 400 runs, 2.5 per second, 112 s left". The time left is estimated from `runs_max`, or else from
/// `seconds_max`. Pass 0 for a maximum that is not known.
[[nodiscard]] std::string runs_text(double seconds, std::uint64_t runs, std::uint64_t runs_max, double seconds_max = 0);
/// Returns a text such as "112 s left" or "20 min left".
[[nodiscard]] std::string time_left_text(double seconds);

}  // namespace clio
