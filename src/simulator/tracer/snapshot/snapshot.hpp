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
  /// See Snapshots::branch().
  [[nodiscard]] std::optional<int> branch();
  [[nodiscard]] const SavedFiles& files() const { return files_; }

 private:
  [[nodiscard]] pid_t fork_all();

  Kernel& kernel_;
  SavedFiles files_;
  std::vector<SavedProcess> processes_;
  std::vector<std::pair<int, off_t>> positions_;  ///< the file positions of the tracer's own descriptors
  bool files_are_used_ = false;
};

}  // namespace clio::tracer
