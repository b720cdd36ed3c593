#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <string>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// A sequence number. The changes and syncs of a disk are numbered in the order in which they began.
using Serial = std::uint64_t;
inline constexpr Serial kNotYet = std::numeric_limits<Serial>::max();

/// The unit that a disk writes atomically, in bytes. etcd and PostgreSQL rely on this atomicity.
inline constexpr off_t kSector = 512;
/// A file system allocates this many bytes at once, and Linux writes them back together.
inline constexpr off_t kBlockBytes = 4096;

[[nodiscard]] constexpr off_t start_of_block(off_t offset) { return offset / kBlockBytes * kBlockBytes; }
/// Returns the first block boundary at or after `offset`.
[[nodiscard]] constexpr off_t next_block(off_t offset) { return start_of_block(offset + kBlockBytes - 1); }

/// A range of bytes in a file. The default is the whole file.
struct ByteRange {
  off_t begin = 0;
  off_t end = std::numeric_limits<off_t>::max();
};

inline constexpr std::array kDiskFormats{DiskFormat::ext4, DiskFormat::xfs};

/// One value for ext4 and one for XFS. A simulated disk tracks the state of both file systems in parallel, and each power failure applies
/// the rules of one of them.
template <class T>
struct ByFormat {
  T ext4{};
  T xfs{};

  [[nodiscard]] T& operator[](DiskFormat format) { return format == DiskFormat::ext4 ? ext4 : xfs; }
  [[nodiscard]] const T& operator[](DiskFormat format) const { return format == DiskFormat::ext4 ? ext4 : xfs; }
};

/// Records up to which point a disk's changes are durable, under the rules of either ext4 or XFS.
struct DiskState {
  DiskFormat format = DiskFormat::ext4;
  Serial committed = 0;  ///< the journal is durable up to this sequence number
  Serial flushed = 0;    ///< the sequence number of the last flush of the device's cache
};

/// One change to a file: a write within one block, a resize, or a punched hole. The last two write no data, only a journal entry.
struct FileChange {
  enum class Kind : std::uint8_t { write, resize, hole };
  Kind kind = Kind::write;
  Serial serial = 0;
  ByteRange bytes;  ///< the bytes written or discarded; empty for a resize that removes nothing
  off_t old_size = 0;
  std::string old_bytes;                       ///< the previous content of the range `bytes`; trailing zeros may be omitted
  bool allocates = false;                      ///< whether it is the first write to its block
  ByFormat<Serial> written{kNotYet, kNotYet};  ///< the sequence number at which the device received the change
  ByFormat<Serial> sized{kNotYet, kNotYet};    ///< the sequence number at which the journal recorded the resulting file size

  [[nodiscard]] bool is_write() const { return kind == Kind::write; }
  [[nodiscard]] bool shrinks() const { return kind == Kind::resize && bytes.begin < old_size; }
  [[nodiscard]] bool is_written_back() const { return is_write() && (written.ext4 != kNotYet || written.xfs != kNotYet); }
  /// True if a sync of `range` includes this change's block.
  [[nodiscard]] bool is_synced_with(ByteRange range) const {
    return start_of_block(bytes.begin) >= start_of_block(range.begin) && start_of_block(bytes.begin) < range.end;
  }
  /// True if the change needs a journal entry to become durable. That is the case for every change except an overwrite of existing data.
  [[nodiscard]] bool needs_journal() const { return !is_write() || allocates || bytes.end > old_size; }
  /// True if the change's data survives a power failure. A write to a new block survives only if the journal has committed the allocation.
  [[nodiscard]] bool has_durable_bytes(const DiskState& disk) const {
    return written[disk.format] <= (is_write() && !allocates ? std::max(disk.committed, disk.flushed) : disk.committed);
  }
  [[nodiscard]] bool has_durable_size(const DiskState& disk) const { return sized[disk.format] <= disk.committed; }
  [[nodiscard]] bool is_durable(const DiskState& disk) const {
    return has_durable_bytes(disk) && (!needs_journal() || has_durable_size(disk));
  }
};

}  // namespace clio::tracer
