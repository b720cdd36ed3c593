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

/// How a power failure finds a disk.
struct PowerCut {
  DiskState disk;
  bool torn = false;     ///< whether any part of what is not durable may survive
  bool garbage = false;  ///< whether appended bytes that are lost become random; else they are zeros
};

/// What a power failure can take from the content of one file. Programs write to the real file at once.
class UndoLog {
 public:
  /// `file` is about to change. From `first_hole` on, a block of zeros counts as a hole.
  void before_write(const FoundFile& file, ByteRange bytes, Serial serial, off_t first_hole);
  /// The same for a new size or a hole.
  void before_discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes, Serial serial);
  /// Programs can now change the file without a system call. False if it is too large to be followed; it then loses nothing.
  [[nodiscard]] bool follow_mapping(const FoundFile& file);

  /// Whether a size or a block has become durable since the last call, because the log had no room for it.
  [[nodiscard]] bool take_overflow() { return std::exchange(has_dropped_size_, false) || too_large_; }

  /// ext4 begins to write the file back, and logs its size.
  void begin_write_back(Serial now);
  /// The device has got the blocks with these bytes, as they were at `mark`.
  void write_back(DiskFormat format, ByteRange bytes, Serial mark, Serial now);
  /// Forgets the oldest changes that are durable in both states.
  void drop_durable(const DiskState& one, const DiskState& other);
  /// For a mapped file: its size and these bytes are durable as they are now.
  void sync_mapping(ByteRange bytes);
  /// A sync of these bytes has failed. As in Linux, they stay visible, and no later sync writes them unless their block changes again.
  /// The other changes before `mark` become durable.
  void give_up(ByteRange bytes, Serial mark);

  /// A power failure. Returns how many written bytes are lost.
  std::uint64_t undo(const std::string& path, std::mt19937_64& random, const PowerCut& cut);

  /// The changes of size and the holes that are still in the log.
  [[nodiscard]] std::vector<Serial> discards() const;
  /// When the journal last got a size or a block of the file; 0 if all those are durable.
  [[nodiscard]] Serial last_in_journal(DiskFormat format) const;
  /// The lowest offset of a new block from `from` on, or of an append, that is not written back. The end of a ByteRange if there is none.
  [[nodiscard]] off_t first_new_block(DiskFormat format, off_t from = 0) const;
  [[nodiscard]] off_t first_append(DiskFormat format) const;
  /// Whether the device has got a write that is still in the log.
  [[nodiscard]] bool has_written_back() const { return std::ranges::any_of(changes_, &FileChange::is_written_back); }
  /// Whether ext4 has given this block a place on the disk.
  [[nodiscard]] bool is_placed(off_t block) const;

  /// Programs write to such a file unseen.
  [[nodiscard]] bool is_mapped() const { return mapped_ || too_large_; }
  [[nodiscard]] bool is_dirty() const { return !changes_.empty() || (mapped_ && own_links(mapped_->status()) > 0); }
  [[nodiscard]] bool is_needed() const { return is_dirty() || !given_up_.empty() || too_large_; }

 private:
  struct Piece {
    off_t offset;
    std::string bytes;
  };

  void add(FileChange change);
  /// Makes the oldest change durable before its time.
  void make_room();
  void drop_oldest();
  /// Their blocks are dirty again.
  void forget_given_up(ByteRange bytes);
  std::uint64_t undo_changes(const RealFile& file, const Tear& tear, std::mt19937_64& random, const PowerCut& cut) const;
  std::uint64_t undo_mapping(const Tear& tear, std::mt19937_64& random, const PowerCut& cut);

  std::deque<FileChange> changes_;
  std::size_t memory_ = 0;
  std::map<off_t, std::vector<Piece>> given_up_;  ///< by block: what it held before each such write
  std::unique_ptr<RealFile> mapped_;              ///< if it is set, `durable_` has the bytes, and `changes_` decide only the size
  std::string durable_;
  bool too_large_ = false;
  bool has_dropped_size_ = false;
};

}  // namespace clio::tracer
