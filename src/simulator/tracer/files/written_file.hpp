#pragma once

#include <poll.h>

#include <optional>

#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {

/// A write that a program asks for.
struct WriteRequest {
  int descriptor = -1;
  Buffers from;
  std::optional<off_t> offset = {};  ///< without one it writes at the descriptor's position
  int flags = 0;                     ///< as for pwritev2(2)
};

/// A write that has been made.
struct WriteResult {
  long count = 0;                 ///< of bytes, or a negative errno
  std::optional<Sync> sync = {};  ///< what must be durable before the program is told
};

/// A real file that is open for writing. Its `flags` have O_SYNC, O_DSYNC and O_DIRECT, which the real descriptor lacks.
class WrittenFile final : public Description {
 public:
  /// `its_disk` is null unless faults can hit the file.
  WrittenFile(FileSystem& files, FileKey its_key, Disk* its_disk, std::string path);
  ~WrittenFile() override;
  /// Null if the descriptor is no such file.
  [[nodiscard]] static WrittenFile* at(const Call& call, int descriptor);

  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFREG; }
  [[nodiscard]] Outcome read(Call& /*call*/, const Buffers& /*into*/) override { return pass(); }
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override { return write_at(call, {call.integer(0), from}); }

  /// A whole call.
  [[nodiscard]] Outcome write_at(Call& call, const WriteRequest& request);
  /// Writes, and leaves the sync to the caller.
  [[nodiscard]] WriteResult write_now(Call& call, const WriteRequest& request);

  /// False if the file has no disk, or was moved out of its host's folder.
  [[nodiscard]] bool is_still_on_disk(const Call& call, int descriptor);
  /// As Disk::end_sync(). As in Linux, it also fails once if a sync through another descriptor has failed since this one was opened.
  [[nodiscard]] int end_sync(Serial mark, const Sync& sync);

  const FileKey key;
  Disk* const disk;

 private:
  /// Before a write. Returns the bytes that the disk takes; they begin at 0 if there is no disk. Throws Failure.
  [[nodiscard]] ByteRange admit(Call& call, const WriteRequest& request);
  [[nodiscard]] WriteResult carry_out(Call& call, const WriteRequest& request, ByteRange admitted) const;
  [[nodiscard]] std::optional<Sync::Kind> sync_for(const WriteRequest& request) const;

  FileSystem& files_;
  std::string path_;  ///< by which it was opened, real and absolute
  std::uint64_t failures_told_;
  std::uint64_t on_disk_at_ = files_.name_changes;  ///< when the file was last found on its disk
  std::map<const Call*, WriteResult> syncing_;
};

}  // namespace clio::tracer
