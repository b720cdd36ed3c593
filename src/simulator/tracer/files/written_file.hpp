#pragma once

#include <poll.h>

#include <optional>

#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {

struct WriteRequest {
  int descriptor = -1;
  Buffers from;
  std::optional<off_t> offset = {};  ///< if nullopt, the write starts at the descriptor's position
  int flags = 0;                     ///< as for pwritev2(2)
};

struct WriteResult {
  long count = 0;                 ///< the number of bytes written, or a negative errno
  std::optional<Sync> sync = {};  ///< the sync that must finish before the call returns
};

/// A real file that is open for writing. The simulator emulates O_SYNC, O_DSYNC and O_DIRECT, so they are set only in Description::flags,
/// not on the real descriptor.
class WrittenFile final : public Description {
 public:
  /// `its_disk` is the simulated disk that contains the file, or null if disk faults cannot affect the file.
  WrittenFile(FileSystem& files, FileKey its_key, Disk* its_disk, std::string path);
  ~WrittenFile() override;
  /// Returns null if the descriptor is not a WrittenFile.
  [[nodiscard]] static WrittenFile* at(const Call& call, int descriptor);

  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFREG; }
  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override;
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override { return write_at(call, {call.integer(0), from}); }

  /// Makes every read of this file count as an exchange through a bind mount, or as the recovery of data that a fault has spared.
  /// From now on, the calling process and its children also stop at pread(2) and mmap(2), which are otherwise untraced for speed.
  void watch_reads(Call& call);
  /// Call this before a program reads or maps any descriptor.
  static void before_read(const Call& call, int descriptor);

  /// Handles a whole write call, including any sync.
  [[nodiscard]] Outcome write_at(Call& call, const WriteRequest& request);
  /// Performs the write. If the write requires a sync, the caller must carry it out (see WriteResult::sync).
  [[nodiscard]] WriteResult write_now(Call& call, const WriteRequest& request);

  /// False if `disk` is null, or if the file has been moved out of its host's data directory.
  [[nodiscard]] bool is_still_on_disk(const Call& call, int descriptor);
  /// Like Disk::end_sync(). As in Linux, a failed sync is also reported once to every other descriptor that had the file open.
  [[nodiscard]] int end_sync(Serial mark, const Sync& sync);

  const FileKey key;
  Disk* const disk;

 private:
  /// Prepares a write, and returns the range of the file that may be written. If `disk` is null, only the range's length is meaningful.
  /// Throws Failure.
  [[nodiscard]] ByteRange admit(Call& call, const WriteRequest& request);
  [[nodiscard]] WriteResult carry_out(Call& call, const WriteRequest& request, ByteRange admitted) const;
  [[nodiscard]] std::optional<Sync::Kind> sync_for(const WriteRequest& request) const;

  FileSystem& files_;
  std::string path_;  ///< the real, absolute path by which the file was opened
  bool is_watched_ = false;
  std::uint64_t failures_told_;
  std::uint64_t on_disk_at_ = files_.name_changes;  ///< the value of `name_changes` when is_still_on_disk() last returned true
  std::map<const Call*, WriteResult> syncing_;
};

}  // namespace clio::tracer
