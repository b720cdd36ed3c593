#pragma once

#include <cstdint>
#include <mutex>
#include <unordered_set>
#include <vector>

namespace clio {
struct Trace;
}

namespace clio::gate {

/// Remembers the patterns of the lines that servers logged in a gate's calibration runs and passing runs, so that the report of a failing
/// run can highlight unusual lines. A pattern is a log line with its numbers and ids masked, and is stored as its pattern_hash().
class UsualLines {
 public:
  /// Adds the log patterns of a run. On return, `patterns` contains only the patterns that were new. Thread-safe.
  void add(std::vector<std::uint64_t>& patterns, bool of_survey);
  /// Marks each log line of the trace as unusual if its pattern was never added. Also marks one pair of lines in which two nodes disagree,
  /// such as "slot 11: put 35" and "slot 11: noop", provided that the nodes always agreed on their "slot" lines in the runs passed to
  /// add(). Does nothing if no run has been added, or if the limit on stored patterns was reached.
  void mark_others(Trace& trace) const;

 private:
  std::mutex adding_;
  std::unordered_set<std::uint64_t> patterns_;
  std::uint64_t passing_runs_ = 0;
  bool has_survey_ = false;
};

}  // namespace clio::gate
