#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// The earliest and the latest timestamp in a history.
struct TimeSpan {
  Time first = 0, last = 0;

  /// True if the times count from long before the run, like those of a wall clock or a machine's uptime.
  [[nodiscard]] bool far_from_zero() const { return first >= 1'000'000'000 && first / 100 > last - first; }
};
/// Returns `nullopt` if the history has no operations or no clock times.
[[nodiscard]] std::optional<TimeSpan> time_span_of(const History& history);

/// Detects files that are checked separately but look like parts of one run, such as one log per client.
///
/// Two files look like parts of one run if all of these conditions hold:
/// - They have the same object type and a key in common.
/// - They are in the same directory or have the same extension.
/// - They share no process name, or each has a single process, or they overlap in wall-clock time.
/// Files that list their expected verdicts are ignored. Each file is compared only with the last few files before it.
class PartsOfARun {
 public:
  /// Returns a warning if this file seems to belong to the same run as an earlier file.
  [[nodiscard]] std::optional<Warning> look_at(const std::string& path, const History& history);

 private:
  struct File {
    std::string path, object;
    std::set<std::string> keys{}, processes{};  ///< as JSON
    std::optional<TimeSpan> span{};
  };
  [[nodiscard]] static bool belong_together(const File& a, const File& b);

  std::deque<File> recent_;
};

}  // namespace clio
