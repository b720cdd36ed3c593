#pragma once

#include <string>
#include <vector>

#include "src/simulator/tracer/files/inodes.hpp"

namespace clio::tracer {

/// Records in Options::inputs which files of the real machine a run reads. In a replay, it uses the original run's record instead.
class InputWatch {
 public:
  /// The arguments must outlive this object.
  InputWatch(const Options& options, const Paths& paths, const Inodes& inodes);

  /// Call this when a program opens or executes a file. `path` is the tracer's path to the file.
  void reads(const std::string& path);
  /// Call this when a program looks for a file that does not exist.
  void misses(const std::string& path);
  /// Call this when a program lists a real directory. In a replay, replaces `listing` with the original run's listing, unless programs have
  /// changed the directory or changed() includes a file in the working directory.
  ///
  /// Usually returns "". If it has altered a listing within the working directory, returns the name of one differing entry, for a warning.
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
