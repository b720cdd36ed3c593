#pragma once

#include <fcntl.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/snapshot/saved_files.hpp"

namespace clio::tracer {

/// The saved state of a descriptor for a real file or directory. A run continues from a snapshot in a branch, which uses forked copies of
/// the original processes. fork(2) does not give a copy its own file positions and locks, so they are recreated from this struct.
struct OpenFile {
  struct Lock {
    /// Whether the lock was taken with F_SETLK, F_OFD_SETLK or flock(2), respectively.
    enum class Kind : std::uint8_t { of_process, of_description, whole_file };
    Kind kind;
    struct flock range;
  };

  int descriptor = 0, flags = 0;
  off_t position = 0;
  FileKey key = {};
  const Description* description = nullptr;
  std::string path = {};  ///< the path at which a copy of the process reopens the file; if empty, the copy only restores the position
  std::vector<Lock> locks = {};

  /// True if both descriptors may come from the same open(2) call, in which case a copy of the process must not reopen them separately.
  [[nodiscard]] bool may_be(const OpenFile& other) const {
    return key == other.key && description == other.description && position == other.position;
  }
  [[nodiscard]] bool needs_its_path() const;
};

/// Returns the open files of a process. Open files that have no name in any directory are saved in `files`. Throws Error.
[[nodiscard]] std::vector<OpenFile> open_files_of(const Process& process, const std::string& data_folder, SavedFiles& files);

/// Releases the file locks of the snapshot's original process, from which the copies are forked. Otherwise a node that restarts in a branch
/// would find its files locked.
void release_locks(Tracee& parked, const std::vector<OpenFile>& files);
/// Returns a fingerprint of the open files that the original process shares with its copies: their flags, names, owners, modes and memfd
/// seals. If the fingerprint changes, a copy has modified a shared file, and the snapshot is no longer usable.
[[nodiscard]] std::string shared_state_of(pid_t original, const std::vector<OpenFile>& files);
[[nodiscard]] bool holds_any_lock(pid_t original, const std::vector<OpenFile>& files);
/// Restores the files, positions and locks in a copy of the process. Throws Error.
void restore_open_files(Tracee& parked, const std::vector<OpenFile>& files);

}  // namespace clio::tracer
