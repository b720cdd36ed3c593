#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/simulator/tracer/files/real_file.hpp"

namespace clio::tracer {

/// A saved state of the data directory. Files are restored in place and keep their inodes, so descriptors and mappings stay valid.
class SavedFiles {
 public:
  /// Reads the files. Throws Error.
  explicit SavedFiles(std::string root);
  ~SavedFiles();
  SavedFiles(const SavedFiles&) = delete;
  SavedFiles& operator=(const SavedFiles&) = delete;

  /// Also saves an open file that has no name in any directory. `path` is the file's link in /proc. Throws Error.
  void add_unnamed(const std::string& path);
  [[nodiscard]] bool has_unnamed(FileKey key) const { return unnamed_.contains(key); }
  [[nodiscard]] bool has_inode(ino_t number) const;
  /// Gives each file a second hard link, so that it survives removal. Call this once, before the first restore(). Throws Error.
  void keep_inodes();

  /// Returns the relative path of a saved directory that has since been removed or renamed, or "" if there is none. Such a directory cannot
  /// be restored.
  [[nodiscard]] std::string lost_folder() const;
  /// Marks the saved state as unusable, so that restore() throws. The mark is on disk, so it is visible across fork(2).
  void spoil() const;
  /// Throws Error.
  void restore() const;

 private:
  struct Content {
    off_t size = 0;
    /// The file's blocks, keyed by offset. Holes have no entry, and an allocated block of zeros is stored as "".
    std::map<off_t, std::string> pieces;
  };
  struct Unnamed {
    std::unique_ptr<RealFile> file;
    Content content;
  };

  [[nodiscard]] Content read(const RealFile& file);
  static void put_back(const RealFile& file, const Content& content);
  [[nodiscard]] std::string second_link(const FileStatus& file) const;

  const std::string root_;
  std::map<std::string, FileStatus> names_;
  std::map<FileKey, Content> contents_;
  std::map<FileKey, Unnamed> unnamed_;
  std::vector<int> folders_;  ///< descriptors of the saved directories, kept open so that no new directory reuses their inodes
  std::size_t bytes_ = 0;
};

}  // namespace clio::tracer
