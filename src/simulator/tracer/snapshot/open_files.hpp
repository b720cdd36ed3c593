#pragma once

#include <fcntl.h>

#include <string>
#include <vector>

#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/snapshot/saved_files.hpp"

namespace clio::tracer {

/// A descriptor of a real file or folder. A fork shares its position and some of its locks with the original, but a branch needs its own.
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
  std::string path = {};  ///< at which a copy of the process opens it again; empty: the copy only sets the position
  std::vector<Lock> locks = {};

  /// Whether the two may have come from one open(2). If so, they must stay one.
  [[nodiscard]] bool may_be(const OpenFile& other) const {
    return key == other.key && description == other.description && position == other.position;
  }
  [[nodiscard]] bool needs_its_path() const;
};

/// Those of a process. Files without a name are added to `files`. Throws Error.
[[nodiscard]] std::vector<OpenFile> open_files_of(const Process& process, const std::string& data_folder, SavedFiles& files);

/// In the original process. Otherwise a node that restarts in a branch would find its files locked.
void release_locks(Tracee& parked, const std::vector<OpenFile>& files);
/// What a copy can change for the original, through descriptions that they share: flags, names, owners, modes and seals.
[[nodiscard]] std::string shared_state_of(pid_t original, const std::vector<OpenFile>& files);
[[nodiscard]] bool holds_any_lock(pid_t original, const std::vector<OpenFile>& files);
/// In a copy of the process. Throws Error.
void restore_open_files(Tracee& parked, const std::vector<OpenFile>& files);

}  // namespace clio::tracer
