#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/tracer/files/file_change.hpp"
#include "src/simulator/tracer/files/real_file.hpp"

namespace clio::tracer {

class Tear;

/// The state of a disk at a power failure, and how the failure affects it.
struct PowerCut {
  DiskState disk;
  bool torn = false;     ///< whether some changes that are not durable may survive
  bool garbage = false;  ///< whether lost appended bytes read as random bytes instead of zeros
};

/// Records the changes to one file's content that a power failure can undo. Programs write to the real file immediately.
class UndoLog {
 public:
  /// Call this before a write to `file`. An existing block that contains only zeros is treated as unallocated (a hole) if it lies at or
  /// after the offset `first_hole`.
  void before_write(const FoundFile& file, ByteRange bytes, Serial serial, off_t first_hole);
  /// Call this before the file is resized or a hole is punched.
  void before_discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes, Serial serial);
  /// Starts tracking a file that programs can modify through mmap(2). Returns false if the file is too large to track. Such a file loses no
  /// data in a power failure.
  [[nodiscard]] bool follow_mapping(const FoundFile& file);

  /// True if the log has overflowed since the last call, so that a size change or a block allocation had to be made durable early.
  [[nodiscard]] bool take_overflow() { return std::exchange(has_dropped_size_, false) || too_large_; }

  /// Records that ext4 begins to write the file back, and journals its size.
  void begin_write_back(Serial now);
  /// Records that the blocks containing `bytes` have been written to the device, including all changes up to the sequence number `mark`.
  void write_back(DiskFormat format, ByteRange bytes, Serial mark, Serial now);
  /// Forgets the oldest changes that are durable in both disk states (one for ext4, one for XFS).
  void drop_durable(const DiskState& one, const DiskState& other);
  /// For a mapped file, makes its current size and the current content of these bytes durable.
  void sync_mapping(ByteRange bytes);
  /// Records that a sync of `bytes` failed. As in Linux, programs can still read the bytes, but later syncs do not write them to disk
  /// unless their block is modified again. All other changes up to `mark` become durable.
  void give_up(ByteRange bytes, Serial mark);

  /// Applies a power failure to the file. Returns the number of written bytes that are lost.
  std::uint64_t undo(const std::string& path, std::mt19937_64& random, const PowerCut& cut);

  /// Returns the sequence numbers of the resizes and punched holes that are still in the log.
  [[nodiscard]] std::vector<Serial> discards() const;
  /// Returns the sequence number of the file's latest journal entry for a size change or block allocation, or 0 if all are durable.
  [[nodiscard]] Serial last_in_journal(DiskFormat format) const;
  /// Returns the lowest offset, at or after `from`, of a write that allocated a new block and has not been written back. Returns
  /// ByteRange().end if there is no such write.
  [[nodiscard]] off_t first_new_block(DiskFormat format, off_t from = 0) const;
  /// Returns the lowest offset of an append that has not been written back. Returns ByteRange().end if there is no such append.
  [[nodiscard]] off_t first_append(DiskFormat format) const;
  /// True if the device has received a write that is still in the log.
  [[nodiscard]] bool has_written_back() const { return std::ranges::any_of(changes_, &FileChange::is_written_back); }
  /// True if ext4 has allocated space on the disk for this block.
  [[nodiscard]] bool is_placed(off_t block) const;

  /// True if programs can write to the file without the tracer noticing.
  [[nodiscard]] bool is_mapped() const { return mapped_ || too_large_; }
  [[nodiscard]] bool is_dirty() const { return !changes_.empty() || (mapped_ && own_links(mapped_->status()) > 0); }
  [[nodiscard]] bool is_needed() const { return is_dirty() || !given_up_.empty() || too_large_; }

 private:
  struct Piece {
    off_t offset;
    std::string bytes;
  };

  void add(FileChange change);
  /// Shrinks the log by making its oldest change durable early.
  void make_room();
  void drop_oldest();
  /// Forgets the failed syncs of these bytes, because their blocks are dirty again.
  void forget_given_up(ByteRange bytes);
  std::uint64_t undo_changes(const RealFile& file, const Tear& tear, std::mt19937_64& random, const PowerCut& cut) const;
  std::uint64_t undo_mapping(const Tear& tear, std::mt19937_64& random, const PowerCut& cut);

  std::deque<FileChange> changes_;
  std::size_t memory_ = 0;
  std::map<off_t, std::vector<Piece>> given_up_;  ///< by block: the content before each write whose sync failed
  /// Set for a mapped file; `durable_` then contains the durable bytes, and `changes_` determines only the size.
  std::unique_ptr<RealFile> mapped_;
  std::string durable_;
  bool too_large_ = false;
  bool has_dropped_size_ = false;
};

}  // namespace clio::tracer
