#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// The first and the last time of a history.
struct TimeSpan {
  Time first = 0, last = 0;

  /// Whether the times count from long before the run, as those of a wall clock or of a machine's uptime do.
  [[nodiscard]] bool far_from_zero() const { return first >= 1'000'000'000 && first / 100 > last - first; }
};
/// Nothing if the history has no operations or no times of a clock.
[[nodiscard]] std::optional<TimeSpan> time_span_of(const History& history);

/// Notices files that are judged one by one but look like parts of one run, such as one log for each client.
///
/// Two files look so if they share a folder or an extension, an object and a key, and no process name is in both, or each has one process,
/// or they overlap in time on a wall clock. A history that says which verdicts it expects stands alone. Each file is compared with the last
/// few before it.
class PartsOfARun {
 public:
  /// A warning for this file if it seems to belong to an earlier one.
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
