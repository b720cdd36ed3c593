#pragma once

#include <sys/stat.h>

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "src/simulator/tracer/description.hpp"
#include "src/simulator/tracer/files/paths.hpp"
#include "src/simulator/tracer/host.hpp"

namespace clio::tracer {

using FileStatus = struct stat;

/// A real file's device and inode number. The kernel reuses them, and their order must never show.
using FileKey = std::pair<dev_t, ino_t>;
[[nodiscard]] inline FileKey key_of(const FileStatus& status) { return {status.st_dev, status.st_ino}; }

/// What stat(2) tells programs. Files are numbered in the order in which programs first see them. Installed files keep their real time of
/// change, because caches such as .pyc files are checked against it. Other files have a fixed time until the run changes them.
class Inodes {
 public:
  static constexpr dev_t kDisk = 1, kSharedMemory = 2;

  /// `date` is Options::date.
  Inodes(const Paths& paths, Nanos date);

  /// `path` leads the tracer to the file.
  [[nodiscard]] FileStatus seen(const FileStatus& real, const std::string& path);
  /// The time of files that the run has not changed: a day before it begins.
  [[nodiscard]] timespec old_time() const { return old_time_; }
  /// The status of something that is no real file, without its times.
  [[nodiscard]] static FileStatus invented(mode_t mode, off_t size = 0);
  [[nodiscard]] ino_t number(const FileKey& key);
  [[nodiscard]] ino_t number(Description& simulated);
  [[nodiscard]] ino_t new_number() { return ++numbers_given_; }

  /// Whether the run has made or changed the file.
  [[nodiscard]] bool has_changed(const FileKey& file) const;

  /// `wall` is a time on the caller's wall clock; kNever makes it an old file.
  void created(const FileKey& file, Nanos wall);
  void set_modified(const FileKey& file, Nanos wall);
  /// For utime(2). A time that is left out stays.
  void set_times(const FileKey& file, std::optional<timespec> accessed, std::optional<timespec> modified, Nanos wall);

 private:
  struct Inode {
    ino_t number = 0;                                                    ///< 0 until a program asks
    dev_t device = 0;                                                    ///< likewise
    std::optional<timespec> accessed = {}, modified = {}, changed = {};  ///< reading a file does not change the first
  };

  const Paths& paths_;
  timespec old_time_;
  Nanos real_start_;
  ino_t numbers_given_ = 1;
  std::map<FileKey, Inode> inodes_;
};

}  // namespace clio::tracer
