#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/files/inodes.hpp"

namespace clio::tracer {

/// The tracer's own descriptor for a program's file, whatever its permissions are. Every member throws Error.
class RealFile {
 public:
  static constexpr off_t kBlock = 4096;

  explicit RealFile(std::string path);
  ~RealFile();
  RealFile(const RealFile&) = delete;
  RealFile& operator=(const RealFile&) = delete;

  [[nodiscard]] FileStatus status() const;
  [[nodiscard]] off_t size() const { return status().st_size; }
  void resize(off_t size) const;
  /// Precondition: the file has these bytes.
  [[nodiscard]] std::string read(off_t offset, off_t length) const;
  /// Like read(), but omits a hole at the end of the range. The real file system decides where that begins.
  [[nodiscard]] std::string read_up_to_last_hole(off_t offset, off_t length) const;
  /// The blocks that are no holes, by offset. A whole block of zeros is empty. It stops once it has more than `most` bytes.
  [[nodiscard]] std::map<off_t, std::string> pieces(std::size_t most) const;
  void write(off_t offset, std::string_view bytes) const;

 private:
  void require(bool done) const;

  std::string path_;
  int descriptor_;
};

/// The files that have one more link than programs know of, which a snapshot of this process or of an ancestor has made.
[[nodiscard]] std::set<FileKey>& linked_by_snapshots();
[[nodiscard]] inline nlink_t own_links(const FileStatus& file) { return file.st_nlink - linked_by_snapshots().count(key_of(file)); }

struct FoundFile {
  std::string path;
  FileStatus status;
};
/// Everything below a folder, sorted by path, which is an order that does not depend on inode numbers. Links are not followed.
[[nodiscard]] std::vector<FoundFile> files_below(const std::string& folder);

/// Throws Error.
[[noreturn]] void give_up_on_disk(const std::string& path, const std::string& why);

}  // namespace clio::tracer
