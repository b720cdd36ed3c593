#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "src/simulator/tracer/snapshot/saved_process.hpp"

namespace clio::tracer {

/// The saved state of a stopped run. A branch is a copy of this state in which the run continues.
class Snapshot {
 public:
  /// Inspects the run without changing it. Throws Error with the reason if the run cannot be copied.
  explicit Snapshot(Kernel& kernel);

  /// After this, the run can continue only in branches. Throws Error.
  void freeze();
  /// Forks a branch. Returns nullopt in the child, and the child's wait status in the parent; see Snapshots::branch().
  [[nodiscard]] std::optional<int> branch();
  [[nodiscard]] const SavedFiles& files() const { return files_; }

 private:
  [[nodiscard]] pid_t fork_all();

  Kernel& kernel_;
  SavedFiles files_;
  std::vector<SavedProcess> processes_;
  std::vector<std::pair<int, off_t>> positions_;  ///< each of the tracer's own descriptors, with its file position
  bool files_are_used_ = false;
};

}  // namespace clio::tracer
