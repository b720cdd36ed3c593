#pragma once

#include <poll.h>

#include <optional>

#include "src/tracer/files/file_system.hpp"

namespace clio::tracer {

/// A real file that is open for writing. Its `flags` have O_SYNC, O_DSYNC and O_DIRECT, which the real descriptor lacks.
class WrittenFile final : public Description {
 public:
  /// `its_disk` is null unless faults can hit the file.
  WrittenFile(FileSystem& files, FileKey its_key, Disk* its_disk) : key(std::move(its_key)), disk(its_disk), files_(files) {}
  /// Null if the descriptor is no such file.
  [[nodiscard]] static WrittenFile* at(const Call& call, int descriptor);

  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFREG; }
  [[nodiscard]] Outcome read(Call& /*call*/, const Buffers& /*into*/) override { return pass(); }
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) override { return write_at(call, std::nullopt, from); }

  /// A whole call. Without an offset it writes at the descriptor's position.
  [[nodiscard]] Outcome write_at(Call& call, std::optional<off_t> offset, const Buffers& from);
  /// Writes without a sync. Returns how much, or a negative errno.
  [[nodiscard]] long write_now(Call& call, int descriptor, std::optional<off_t> offset, const Buffers& from);
  [[nodiscard]] bool is_synchronous() const { return (flags & O_DSYNC) != 0; }

  const FileKey key;
  Disk* const disk;

 private:
  /// Before a write. Returns how many of its bytes the disk takes. Throws Failure.
  [[nodiscard]] std::size_t admit(Call& call, int descriptor, std::optional<off_t> offset, const Buffers& from);

  FileSystem& files_;
};

}  // namespace clio::tracer
