// Random sequences of calls on files, and what real file systems leave of them.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "src/simulator/tracer/machines.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {

/// The content of each file, by its name.
using FolderState = std::map<std::string, std::string>;

/// Leaves out names that begin with a dot.
[[nodiscard]] FolderState state_of_folder(const std::string& folder);
/// "a=A100.40 d/c=" stands for a file with 100 letters A and 40 zeros, and an empty one.
[[nodiscard]] std::string text_of_state(const FolderState& state);
[[nodiscard]] FolderState state_in_text(const std::string& text);

/// A few calls in the language of disk_calls/calls.hpp. Some sequences end in calls with a ~, which write back or commit as a kernel may
/// do by itself.
[[nodiscard]] std::string draw_disk_sequence(std::uint64_t seed);

/// A new file system with its default options, in a file. It needs root, and moves the process into a mount namespace of its own.
class DiskImage {
 public:
  /// Throws std::runtime_error.
  explicit DiskImage(tracer::DiskFormat format);
  ~DiskImage();
  DiskImage(const DiskImage&) = delete;
  DiskImage& operator=(const DiskImage&) = delete;

  /// Makes the calls, stops the file system without any further write, and mounts it again.
  [[nodiscard]] FolderState left_of(const std::string& sequence);

 private:
  void run(const std::string& command) const;

  TemporaryFolder scratch_;
};

}  // namespace clio::test
