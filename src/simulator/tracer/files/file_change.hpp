#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <string>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// Numbers the changes and syncs of a disk in the order in which they began.
using Serial = std::uint64_t;
inline constexpr Serial kNotYet = std::numeric_limits<Serial>::max();

/// A disk writes so many bytes entirely or not at all. etcd and PostgreSQL rely on that.
inline constexpr off_t kSector = 512;
/// A file system allocates so many bytes at once, and Linux writes them back together.
inline constexpr off_t kBlockBytes = 4096;

[[nodiscard]] constexpr off_t start_of_block(off_t offset) { return offset / kBlockBytes * kBlockBytes; }
/// The first border between blocks at or after `offset`.
[[nodiscard]] constexpr off_t next_block(off_t offset) { return start_of_block(offset + kBlockBytes - 1); }

/// Some bytes of a file; by default all.
struct ByteRange {
  off_t begin = 0;
  off_t end = std::numeric_limits<off_t>::max();
};

inline constexpr std::array kDiskFormats{DiskFormat::ext4, DiskFormat::xfs};

/// A disk follows both file systems at once, and each power failure chooses one of them.
template <class T>
struct ByFormat {
  T ext4{};
  T xfs{};

  [[nodiscard]] T& operator[](DiskFormat format) { return format == DiskFormat::ext4 ? ext4 : xfs; }
  [[nodiscard]] const T& operator[](DiskFormat format) const { return format == DiskFormat::ext4 ? ext4 : xfs; }
};

/// How far one file system has got.
struct DiskState {
  DiskFormat format = DiskFormat::ext4;
  Serial committed = 0;  ///< the journal is durable up to here
  Serial flushed = 0;    ///< the device's cache was last emptied here
};

/// A write within one block, or a change that the journal alone records: a new size, or a punched hole.
struct FileChange {
  enum class Kind : std::uint8_t { write, resize, hole };
  Kind kind = Kind::write;
  Serial serial = 0;
  ByteRange bytes;  ///< those that it writes or discards; empty for a new size that cuts off nothing
  off_t old_size = 0;
  std::string old_bytes;                       ///< from the beginning of `bytes` on; the rest were zeros
  bool allocates = false;                      ///< whether it is the first write to its block
  ByFormat<Serial> written{kNotYet, kNotYet};  ///< when the device got it
  ByFormat<Serial> sized{kNotYet, kNotYet};    ///< when the journal got the size that shows it

  [[nodiscard]] bool is_write() const { return kind == Kind::write; }
  [[nodiscard]] bool shrinks() const { return kind == Kind::resize && bytes.begin < old_size; }
  [[nodiscard]] bool is_written_back() const { return is_write() && (written.ext4 != kNotYet || written.xfs != kNotYet); }
  /// Whether a sync of these bytes includes its block.
  [[nodiscard]] bool is_synced_with(ByteRange range) const {
    return start_of_block(bytes.begin) >= start_of_block(range.begin) && start_of_block(bytes.begin) < range.end;
  }
  /// False only for an overwrite.
  [[nodiscard]] bool needs_journal() const { return !is_write() || allocates || bytes.end > old_size; }
  /// Whether its bytes are on the disk for certain. A new block reads as zeros until the journal says that it was written.
  [[nodiscard]] bool has_durable_bytes(const DiskState& disk) const {
    return written[disk.format] <= (is_write() && !allocates ? std::max(disk.committed, disk.flushed) : disk.committed);
  }
  [[nodiscard]] bool has_durable_size(const DiskState& disk) const { return sized[disk.format] <= disk.committed; }
  [[nodiscard]] bool is_durable(const DiskState& disk) const {
    return has_durable_bytes(disk) && (!needs_journal() || has_durable_size(disk));
  }
};

}  // namespace clio::tracer
