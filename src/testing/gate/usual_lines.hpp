#pragma once

#include <cstdint>
#include <mutex>
#include <unordered_set>
#include <vector>

namespace clio {
struct Trace;
}

namespace clio::gate {

/// The patterns of the lines that servers have logged in a gate's survey and in its passing runs.
class UsualLines {
 public:
  /// Adds the patterns of a run, and leaves only the new ones in the list. Several threads may call it at once.
  void add(std::vector<std::uint64_t>& patterns, bool of_survey);
  /// Marks the other lines of a trace as unusual, and lines that disagree although their pattern never did. It marks none if it has seen no
  /// run, or more patterns than it keeps.
  void mark_others(Trace& trace) const;

 private:
  std::mutex adding_;
  std::unordered_set<std::uint64_t> patterns_;
  std::uint64_t passing_runs_ = 0;
  bool has_survey_ = false;
};

}  // namespace clio::gate
