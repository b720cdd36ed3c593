#pragma once

#include <fcntl.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/snapshot/saved_files.hpp"

namespace clio::tracer {

/// The saved state of a descriptor for a real file or directory. After fork(2), a copy of a process shares file positions and some locks
/// with the original, so each branch (a continuation of the run from a snapshot) must recreate them from this state.
struct OpenFile {
  struct Lock {
    enum class Kind : std::uint8_t { of_process, of_description, whole_file };  ///< F_SETLK, F_OFD_SETLK, flock(2)
    Kind kind;
    struct flock range;
  };

  int descriptor = 0, flags = 0;
  off_t position = 0;
  FileKey key = {};
  const Description* description = nullptr;
  std::string path = {};  ///< the path at which a copy of the process reopens the file; if empty, the copy only restores the position
  std::vector<Lock> locks = {};

  /// True if both descriptors may come from the same open(2) call. They must then keep sharing one open file description.
  [[nodiscard]] bool may_be(const OpenFile& other) const {
    return key == other.key && description == other.description && position == other.position;
  }
  [[nodiscard]] bool needs_its_path() const;
};

/// Returns the open files of a process. Open files that have no name in any directory are added to `files`. Throws Error.
[[nodiscard]] std::vector<OpenFile> open_files_of(const Process& process, const std::string& data_folder, SavedFiles& files);

/// Releases the file locks in the original process. Otherwise a node that restarts in a branch would find its files locked.
void release_locks(Tracee& parked, const std::vector<OpenFile>& files);
/// Returns the flags, names, owners, modes and seals of the files that the original process shares with its copies. A change in the result
/// shows that a copy has modified the snapshot.
[[nodiscard]] std::string shared_state_of(pid_t original, const std::vector<OpenFile>& files);
[[nodiscard]] bool holds_any_lock(pid_t original, const std::vector<OpenFile>& files);
/// Restores the files, positions and locks in a copy of the process. Throws Error.
void restore_open_files(Tracee& parked, const std::vector<OpenFile>& files);

}  // namespace clio::tracer
