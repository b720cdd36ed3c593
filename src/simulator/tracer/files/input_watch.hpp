#pragma once

#include <string>
#include <vector>

#include "src/simulator/tracer/files/inodes.hpp"

namespace clio::tracer {

/// Maintains Options::inputs. It records which files of the machine a run reads, or replays what an earlier run recorded.
class InputWatch {
 public:
  /// The arguments must outlive this object.
  InputWatch(const Options& options, const Paths& paths, const Inodes& inodes);

  /// Call this when a program opens or executes a file. `path` is the tracer's path to the file.
  void reads(const std::string& path);
  /// Call this when a program looks for a file that does not exist.
  void misses(const std::string& path);
  /// Call this when a program lists a real directory. In a replay, `listing` may be replaced by the listing from the original run, but not
  /// if this run has changed the directory. If the two listings differ and the directory is within the user's working directory, returns
  /// one name that differs. Otherwise returns "".
  [[nodiscard]] std::string lists(const std::string& folder, Inputs::Listing& listing);
  /// In a replay, returns the real paths of the files that have changed since the original run read them. The user's own files come first.
  [[nodiscard]] const std::vector<std::string>& changed() const { return changed_; }

 private:
  const Options& options_;
  const Paths& paths_;
  const Inodes& inodes_;
  std::vector<std::string> changed_;
  bool users_file_changed_ = false;
};

}  // namespace clio::tracer
