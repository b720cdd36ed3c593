#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/simulator/tracer/files/real_file.hpp"

namespace clio::tracer {

/// The data folder as it was at one moment. Files are put back in place and keep their inodes, so descriptors and mappings stay valid.
class SavedFiles {
 public:
  /// Reads the files. Throws Error.
  explicit SavedFiles(std::string root);
  ~SavedFiles();
  SavedFiles(const SavedFiles&) = delete;
  SavedFiles& operator=(const SavedFiles&) = delete;

  /// Also saves a file without a name, to which this path in /proc leads. Throws Error.
  void add_unnamed(const std::string& path);
  [[nodiscard]] bool has_unnamed(FileKey key) const { return unnamed_.contains(key); }
  [[nodiscard]] bool has_inode(ino_t number) const;
  /// Gives each file a second link, so that it outlives its name. Call it once, before the first restore(). Throws Error.
  void keep_inodes();

  /// A folder that was removed or renamed, which cannot be put back; empty if there is none.
  [[nodiscard]] std::string lost_folder() const;
  /// Makes restore() throw, also in the process that has made this object.
  void spoil() const;
  /// Throws Error.
  void restore() const;

 private:
  struct Content {
    off_t size = 0;
    std::map<off_t, std::string> pieces;  ///< as RealFile::pieces() has them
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
  std::vector<int> folders_;  ///< open, so that no new folder gets the inode of one of them
  std::size_t bytes_ = 0;
};

}  // namespace clio::tracer
