#pragma once

#include <sys/stat.h>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "src/simulator/tracer/description.hpp"
#include "src/simulator/tracer/files/paths.hpp"
#include "src/simulator/tracer/host.hpp"

namespace clio::tracer {

using FileStatus = struct stat;

/// A real file's device and inode number. The kernel reuses these numbers and assigns them unpredictably. To keep runs deterministic, never
/// let the sort order of FileKeys affect a run.
using FileKey = std::pair<dev_t, ino_t>;
[[nodiscard]] inline FileKey key_of(const FileStatus& status) { return {status.st_dev, status.st_ino}; }

/// Provides deterministic results for stat(2). Inode numbers are assigned in the order in which programs first see the files. Files that
/// are installed on the machine keep their real modification time, because caches such as .pyc files depend on it. Other files have a fixed
/// time until the run changes them.
class Inodes {
 public:
  static constexpr dev_t kDisk = 1, kSharedMemory = 2;

  /// `date` is Options::date.
  Inodes(const Paths& paths, Nanos date);

  /// Returns the status that programs see. `path` is the tracer's path to the file.
  [[nodiscard]] FileStatus seen(const FileStatus& real, const std::string& path);
  /// Returns the timestamp of files that the run has not changed: one day before the run begins.
  [[nodiscard]] timespec old_time() const { return old_time_; }
  /// Returns a status, without times, for an object that is not a real file.
  [[nodiscard]] static FileStatus invented(mode_t mode, off_t size = 0);
  [[nodiscard]] ino_t number(const FileKey& key);
  [[nodiscard]] ino_t number(Description& simulated);
  [[nodiscard]] ino_t new_number() { return ++numbers_given_; }

  /// True if the run has created or changed the file.
  [[nodiscard]] bool has_changed(const FileKey& file) const;

  /// These record a file's creation or modification at `wall`, a time on the calling host's wall clock. If `wall` is kNever, the file's
  /// time is old_time().
  void created(const FileKey& file, Nanos wall);
  void set_modified(const FileKey& file, Nanos wall);
  /// Gives a copy the number and the times of its original. `path` is the tracer's path to the original.
  void copied(const FileStatus& original, const std::string& path, const FileKey& copy);
  /// Makes the files in this real directory count as installed on the machine.
  void keep_times_in(const std::string& folder) { installed_folders_.insert(folder); }
  /// Implements utime(2). A time that is nullopt is left unchanged.
  void set_times(const FileKey& file, std::optional<timespec> accessed, std::optional<timespec> modified, Nanos wall);

 private:
  struct Inode {
    ino_t number = 0;                                                    ///< 0 until a program requests it
    dev_t device = 0;                                                    ///< 0 until a program requests it
    std::optional<timespec> accessed = {}, modified = {}, changed = {};  ///< reading a file does not update `accessed`
  };

  const Paths& paths_;
  timespec old_time_;
  Nanos real_start_;
  std::set<std::string> installed_folders_;
  ino_t numbers_given_ = 1;
  std::map<FileKey, Inode> inodes_;
};

}  // namespace clio::tracer
