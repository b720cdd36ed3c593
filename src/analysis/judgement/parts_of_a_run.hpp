#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/analysis/judgement/judgement.hpp"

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
/// - They overlap in wall-clock time, or they share no process name. Files of several processes count only if they have times, and
///   these times do not show different runs.
/// Exercises, Clio's own recordings and files that list their expected verdicts are ignored.
/// Each file is compared only with the last few files before it.
class PartsOfARun {
 public:
  /// Returns a warning if this file seems to belong to the same run as an earlier file.
  [[nodiscard]] std::optional<Warning> look_at(const Judgement& judgement);
  /// The files that look_at() has found to belong together.
  [[nodiscard]] const std::vector<std::string>& paths() const { return paths_; }
  /// Returns a question unless `joined`, the judgement of paths() as one history, violates the same models as the separate files.
  [[nodiscard]] std::optional<InputError> objection(const Judgement& joined) const;

 private:
  struct File {
    std::string path, object;
    std::set<std::string> keys{}, processes{};  ///< as JSON
    std::optional<TimeSpan> span{};
    std::set<std::string_view> violated{};  ///< model ids
  };
  [[nodiscard]] static bool belong_together(const File& a, const File& b);

  std::deque<File> recent_;
  std::vector<std::string> paths_;
  std::set<std::string_view> violated_;  ///< by any of paths_
};

}  // namespace clio
