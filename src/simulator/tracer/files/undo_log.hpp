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
#include "src/simulator/tracer/files/sparse_copy.hpp"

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
  /// Call this before a write to `file`. Blocks of zeros at or after the offset `first_hole` count as holes, which a write must allocate.
  void before_write(const FoundFile& file, ByteRange bytes, Serial serial, off_t first_hole);
  /// Call this before the file is resized or a hole is punched.
  void before_discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes, Serial serial);
  /// Starts tracking a file that programs can modify through mmap(2).
  void follow_mapping(const FoundFile& file);

  /// True if the caller must commit the disk's journal, so that changes that this log cannot undo become durable. This happens if
  /// make_room() has dropped a resize or a block allocation since the last call.
  [[nodiscard]] bool take_overflow() { return std::exchange(has_dropped_size_, false); }

  /// Records that ext4 begins to write the file back. At this point, ext4 enters the file's new size in its journal.
  void begin_write_back(Serial now);
  /// Records that the blocks containing `bytes` have been written to the device, including all changes up to the sequence number `mark`.
  void write_back(DiskFormat format, ByteRange bytes, Serial mark, Serial now);
  /// Forgets the oldest changes that no power failure can undo any more. The file system is chosen only at the power failure, so a change
  /// must be durable on both ext4 and XFS. Pass the disk's state for each of them.
  void drop_durable(const DiskState& one, const DiskState& other);
  /// Syncs a memory-mapped file: its size and the content of the range `bytes` become durable. Does nothing for other files.
  void sync_mapping(ByteRange bytes);
  /// Records that a sync of the range `bytes` failed. As in Linux, the data stays readable, but later syncs do not write it to the disk
  /// unless its block is modified again. Apart from that data, all changes up to the sequence number `mark` now count as durable.
  void give_up(ByteRange bytes, Serial mark);

  /// Applies a power failure to the file. Returns the number of written bytes that are lost.
  std::uint64_t undo(const std::string& path, std::mt19937_64& random, const PowerCut& cut);

  /// Returns the sequence numbers of the resizes and punched holes that are still in the log.
  [[nodiscard]] std::vector<Serial> discards() const;
  /// Returns the sequence number of the file's latest journal entry for a size change or block allocation, or 0 if all are durable.
  [[nodiscard]] Serial last_in_journal(DiskFormat format) const;
  /// Returns the lowest offset, at or after `from`, of a write that allocates a block and has not been written back. Returns
  /// ByteRange().end if there is no such write.
  [[nodiscard]] off_t first_new_block(DiskFormat format, off_t from = 0) const;
  /// Returns the lowest offset of an append that has not been written back. Returns ByteRange().end if there is no such append.
  [[nodiscard]] off_t first_append(DiskFormat format) const;
  /// True if at least one of the logged writes has already been written back to the device.
  [[nodiscard]] bool has_written_back() const { return std::ranges::any_of(changes_, &FileChange::is_written_back); }
  /// True if ext4 has allocated space on the disk for this block.
  [[nodiscard]] bool is_placed(off_t block) const;

  /// True if the file has been memory-mapped, so that programs can write to it without the tracer noticing.
  [[nodiscard]] bool is_mapped() const { return mapped_ != nullptr; }
  [[nodiscard]] bool is_dirty() const { return !changes_.empty() || (mapped_ && own_links(mapped_->status()) > 0); }
  [[nodiscard]] bool is_needed() const { return is_dirty() || !given_up_.empty(); }

 private:
  struct Piece {
    off_t offset;
    std::string bytes;
  };

  void add(FileChange change);
  /// Frees memory by dropping the oldest change from the log. That change then counts as durable, even without a sync.
  void make_room();
  void drop_oldest();
  /// Forgets the failed syncs of these bytes, because their blocks are dirty again.
  void forget_given_up(ByteRange bytes);
  std::uint64_t undo_changes(const RealFile& file, const Tear& tear, std::mt19937_64& random, const PowerCut& cut) const;
  std::uint64_t undo_mapping(const Tear& tear, std::mt19937_64& random, const PowerCut& cut);

  std::deque<FileChange> changes_;
  std::size_t memory_ = 0;
  std::map<off_t, std::vector<Piece>> given_up_;  ///< for each block, the old content to restore because a sync failed
  /// The open file, if programs have memory-mapped it; otherwise null. For a mapped file, a power failure restores the content from
  /// `durable_`, and uses `changes_` only to restore the size.
  std::unique_ptr<RealFile> mapped_;
  SparseCopy durable_;
  bool has_dropped_size_ = false;
};

}  // namespace clio::tracer
