#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "src/simulator/tracer/snapshot/saved_process.hpp"

namespace clio::tracer {

/// A run that stands still, and is copied for each branch.
class Snapshot {
 public:
  /// Only looks. Throws Error with the reason if the run cannot be copied.
  explicit Snapshot(Kernel& kernel);

  /// From here on the run can go on only in branches. Throws Error.
  void freeze();
  /// As Snapshots::branch().
  [[nodiscard]] std::optional<int> branch();
  [[nodiscard]] const SavedFiles& files() const { return files_; }

 private:
  [[nodiscard]] pid_t fork_all();

  Kernel& kernel_;
  SavedFiles files_;
  std::vector<SavedProcess> processes_;
  std::vector<std::pair<int, off_t>> positions_;  ///< of the tracer's own descriptors
  bool files_are_used_ = false;
};

}  // namespace clio::tracer
