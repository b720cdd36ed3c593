// Random sequences of file system calls, and the state in which real file systems are left after a crash.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "src/simulator/tracer/machines.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {

/// The content of each file, by its name.
using FolderState = std::map<std::string, std::string>;

/// Reads the files in a directory, skipping names that begin with a dot.
[[nodiscard]] FolderState state_of_folder(const std::string& folder);
/// Formats a state as text. For example, "a=A100.40 d/c=" means that file a has 100 letters A and 40 zero bytes, and file d/c is empty.
[[nodiscard]] std::string text_of_state(const FolderState& state);
[[nodiscard]] FolderState state_in_text(const std::string& text);

/// Generates a few calls in the language of disk_calls/calls.hpp. A call with the prefix ~ imitates a write-back or journal commit that the
/// kernel may start on its own. Such calls come last, and run only on the real file system.
[[nodiscard]] std::string draw_disk_sequence(std::uint64_t seed);

/// A new file system with default options, in an image file. Requires root, and moves the process into its own mount namespace.
class DiskImage {
 public:
  /// Throws std::runtime_error.
  explicit DiskImage(tracer::DiskFormat format);
  ~DiskImage();
  DiskImage(const DiskImage&) = delete;
  DiskImage& operator=(const DiskImage&) = delete;

  /// Runs the calls, shuts the file system down without any further write, and mounts it again. Returns the files that survived.
  [[nodiscard]] FolderState left_of(const std::string& sequence);

 private:
  void run(const std::string& command) const;

  TemporaryFolder scratch_;
};

}  // namespace clio::test
