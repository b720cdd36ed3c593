// Tested by tests/apps/cli/work_progress_test.cpp.
#include "src/apps/cli/output/work_progress.hpp"

#include <cmath>
#include <ostream>
#include <utility>

#include "src/support/text/words.hpp"

namespace clio {

WorkProgress::~WorkProgress() {
  if (last_ && console_.err_is_terminal) console_.raw->err << "\r\033[K" << std::flush;
}

void WorkProgress::show(const std::function<std::string(double seconds)>& text) {
  using std::chrono::milliseconds;
  const bool terminal = console_.err_is_terminal;
  const milliseconds pause(!terminal ? (last_ ? 60'000 : 20'000) : last_ ? 200 : 1'000);
  const Clock::time_point now = Clock::now();
  if (now - last_.value_or(begin_) < pause) return;
  last_ = now;
  const double seconds = std::chrono::duration<double>(now - begin_).count();
  const std::string line = std::to_string(std::lround(seconds)) + " s  " + text(seconds);
  console_.raw->err << (terminal ? "\r\033[K" + line : "clio: " + line + "\n") << std::flush;
}

void WorkProgress::say(const std::string& text) {
  console_.raw->err << (console_.err_is_terminal ? "\r\033[K" : "clio: ") << printable(text) << "\n" << std::flush;
}

std::string runs_text(double seconds, std::uint64_t runs, std::uint64_t runs_max, double seconds_max) {
  const double rate = static_cast<double>(runs) / seconds;
  std::string text = (runs_max > 0 ? std::to_string(runs) + " of " : "") + counted(runs_max > 0 ? runs_max : runs, "run") + ", " +
                     decimals(rate, rate < 1    ? 2
                                    : rate < 10 ? 1
                                                : 0) +
                     " per second";
  const double left = runs_max > runs && runs > 0 ? static_cast<double>(runs_max - runs) / rate : seconds_max - seconds;
  return left <= 0 ? text : text + ", " + time_left_text(left);
}

std::string time_left_text(double seconds) {
  const auto [unit, name] = seconds < 600      ? std::pair(1, " s left")
                            : seconds < 36'000 ? std::pair(60, " min left")
                                               : std::pair(3600, " h left");
  return std::to_string(std::lround(seconds / unit)) + name;
}

}  // namespace clio
