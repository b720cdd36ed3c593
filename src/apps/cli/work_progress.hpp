#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "src/apps/cli/command.hpp"

namespace clio {

/// Tells on standard error how far many runs are. A terminal gets one line that changes; a log gets a line after 20 s, and then each
/// minute.
class WorkProgress {
 public:
  explicit WorkProgress(Console& console) : console_(console) {}
  ~WorkProgress();
  WorkProgress(const WorkProgress&) = delete;
  WorkProgress& operator=(const WorkProgress&) = delete;

  /// `text` gets the seconds since the work began. It is called only when a line is due.
  void show(const std::function<std::string(double seconds)>& text);
  /// Prints a line that stays.
  void say(const std::string& text);

 private:
  using Clock = std::chrono::steady_clock;
  Console& console_;
  const Clock::time_point begin_ = Clock::now();
  std::optional<Clock::time_point> last_;
};

/// "120 of 400 runs, 2.5 a second, 112 s left". `runs_max` or else `seconds_max` tells what is left; 0 is unknown.
[[nodiscard]] std::string runs_text(double seconds, std::uint64_t runs, std::uint64_t runs_max, double seconds_max = 0);
/// "112 s left", "20 min left".
[[nodiscard]] std::string time_left_text(double seconds);

}  // namespace clio
