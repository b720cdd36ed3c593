#pragma once

#include <sys/stat.h>

#include <map>
#include <string>
#include <utility>

#include "src/tracer/files/paths.hpp"
#include "src/tracer/host.hpp"

namespace clio::tracer {

using FileStatus = struct stat;

/// A real file's device and inode number. The kernel reuses them, and their order must never show.
using FileKey = std::pair<dev_t, ino_t>;
[[nodiscard]] inline FileKey key_of(const FileStatus& status) { return {status.st_dev, status.st_ino}; }

/// What stat(2) tells programs. Files are numbered in the order in which programs first see them. Installed files keep their real time of
/// change, because caches such as .pyc files are checked against it. Other files have a fixed time until the run changes them.
class Inodes {
 public:
  explicit Inodes(const Paths& paths);

  /// `path` leads the tracer to the file. `wall` is the time on the caller's wall clock, here and below.
  [[nodiscard]] FileStatus seen(const FileStatus& real, const std::string& path, Nanos wall);
  /// The status of something that is no real file.
  [[nodiscard]] static FileStatus invented(mode_t mode, off_t size = 0);
  [[nodiscard]] ino_t number(const FileKey& key);

  void created(const FileStatus& real, Nanos wall);
  void set_modified(const FileStatus& real, Nanos wall);

 private:
  struct Inode {
    ino_t number = 0;         ///< 0 until a program asks
    Nanos modified = kNever;  ///< kNever until a program asks
    off_t size = 0;           ///< at that time. Writes are not traced, so a change shows only in the size.
  };

  const Paths& paths_;
  Nanos real_start_;
  ino_t numbers_given_ = 1;
  std::map<FileKey, Inode> inodes_;
};

}  // namespace clio::tracer
