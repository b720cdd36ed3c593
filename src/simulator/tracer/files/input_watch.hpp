#pragma once

#include <string>
#include <vector>

#include "src/simulator/tracer/files/inodes.hpp"

namespace clio::tracer {

/// Keeps Options::inputs: it notes what a run reads of the machine, or holds the run to what an earlier one has read.
class InputWatch {
 public:
  /// All are borrowed.
  InputWatch(const Options& options, const Paths& paths, const Inodes& inodes);

  /// A program opens or executes the file that the tracer finds at this path.
  void reads(const std::string& path);
  /// A program looks for a file at this path, and there is none.
  void misses(const std::string& path);
  /// A program lists a real folder. Unless the run has changed that, `listing` may be replaced by what an earlier run has seen.
  /// Returns a name that the replay so hides or invents in a folder of the user's; else "".
  [[nodiscard]] std::string lists(const std::string& folder, Inputs::Listing& listing);
  /// The real paths of the files that are no longer what the earlier run has read, the user's own first.
  [[nodiscard]] const std::vector<std::string>& changed() const { return changed_; }

 private:
  const Options& options_;
  const Paths& paths_;
  const Inodes& inodes_;
  std::vector<std::string> changed_;
  bool users_file_changed_ = false;
};

}  // namespace clio::tracer
