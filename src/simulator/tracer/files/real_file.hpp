#pragma once

#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/files/inodes.hpp"

namespace clio::tracer {

/// The tracer's own descriptor for a program's file, opened regardless of the file's permissions. Every member function may throw Error.
class RealFile {
 public:
  static constexpr off_t kBlock = 4096;

  explicit RealFile(std::string path);
  ~RealFile();
  RealFile(const RealFile&) = delete;
  RealFile& operator=(const RealFile&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] FileStatus status() const;
  [[nodiscard]] off_t size() const { return status().st_size; }
  void resize(off_t size) const;
  /// Precondition: the range lies within the file.
  [[nodiscard]] std::string read(off_t offset, off_t length) const;
  /// Like read(), but omits a trailing hole of a sparse file. The length of the result therefore depends on the real file system.
  [[nodiscard]] std::string read_up_to_last_hole(off_t offset, off_t length) const;
  /// Reads the file's blocks in a range, skipping holes, and returns them keyed by offset. A whole block of zeros is represented by "".
  /// Stops early once the result contains more than `most` bytes.
  [[nodiscard]] std::map<off_t, std::string> pieces(std::size_t most, off_t from = 0, off_t to = std::numeric_limits<off_t>::max()) const;
  void write(off_t offset, std::string_view bytes) const;

 private:
  void require(bool done) const;

  std::string path_;
  int descriptor_;
};

/// Returns the files to which a snapshot has added a hard link. These links must not appear in the link counts that programs see
/// (own_links()). A fork of the tracer inherits this set.
[[nodiscard]] std::set<FileKey>& linked_by_snapshots();
[[nodiscard]] inline nlink_t own_links(const FileStatus& file) { return file.st_nlink - linked_by_snapshots().count(key_of(file)); }

struct FoundFile {
  std::string path;
  FileStatus status;
};
/// Returns everything under a directory, sorted by path so that the order does not depend on inode numbers. Links are not followed.
[[nodiscard]] std::vector<FoundFile> files_below(const std::string& folder);

/// Removes everything in a directory, if that exists.
void empty_folder(const std::string& folder);

/// Ends the run by throwing an Error that names the file and the reason.
[[noreturn]] void give_up_on_disk(const std::string& path, const std::string& why);

}  // namespace clio::tracer
