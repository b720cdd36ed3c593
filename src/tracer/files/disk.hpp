#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "src/tracer/files/inodes.hpp"

namespace clio::tracer {

/// Remembers how to undo what programs have written and not synced. Programs write to the real files at once.
class Disk {
 public:
  /// A file that is about to change.
  struct Target {
    HostId host;
    const std::string& path;  ///< leads the tracer to it
    const FileStatus& status;
  };

  void before_write(const Target& file, off_t offset, off_t length);
  void before_resize(const Target& file, off_t size);

  /// A sync covers only the changes that were made before it began. Returns the mark to end it with.
  [[nodiscard]] std::uint64_t begin_sync() { return last_mark_ = ++serial_; }
  void end_sync(const FileKey& file, std::uint64_t mark);
  void end_sync_of_host(HostId host, std::uint64_t mark);

  /// From now on the file loses nothing.
  void exempt(const FileKey& file) { logs_[file] = {.exempt = true}; }
  [[nodiscard]] bool knows(const FileKey& file) const { return logs_.contains(file); }
  /// For a file that was deleted, or whose key now names a new file.
  void drop(const FileKey& file) { logs_.erase(file); }

  /// Undoes the unsynced changes of the files below `folder`. If `torn`, each file keeps them up to a random point.
  /// Returns how many written bytes are lost.
  std::uint64_t forget_unsynced(const std::string& folder, Host& host, bool torn);

 private:
  struct Change {
    std::uint64_t serial = 0;
    off_t offset = 0, length = 0;  ///< of the write; a change of size has no length
    off_t old_size = 0;
    std::string old_bytes;  ///< from `offset` on

    [[nodiscard]] off_t bytes_before_tear(Host& host) const;
  };
  struct Log {
    HostId host = 0;
    bool exempt = false;
    std::deque<Change> changes;
    std::size_t memory = 0;

    void drop_oldest();
  };

  void add(const Target& file, off_t offset, off_t length, off_t end_of_old_bytes);
  static std::uint64_t undo(const std::string& path, const Log& log, Host& host, bool torn);

  std::map<FileKey, Log> logs_;
  std::uint64_t serial_ = 0, last_mark_ = 0;
};

}  // namespace clio::tracer
