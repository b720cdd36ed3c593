#pragma once

#include <deque>
#include <map>
#include <random>

#include "src/simulator/tracer/files/file_change.hpp"

namespace clio::tracer {

/// Chooses at random which changes to one file reached the disk before a power failure. Each sector keeps a prefix of its changes: of three
/// writes to a sector, the first two may survive, but never the third alone.
class Tear {
 public:
  /// `changes` are in the order in which they were made. If `torn` is false, only the durable changes reach the disk. If it is true, some
  /// of the other changes may reach it too.
  Tear(const std::deque<FileChange>& changes, off_t present_size, const DiskState& disk, bool torn, std::mt19937_64& random);

  [[nodiscard]] off_t size() const { return size_; }
  /// True if the sector that contains `offset` received `changes[index]` before the power failure.
  [[nodiscard]] bool reached(std::size_t index, off_t offset) const;
  /// True if the power failure lost the allocation of the block at `offset`. No later write to that block can then survive.
  [[nodiscard]] bool has_lost_block(off_t offset) const { return bounds_at(offset).most != SIZE_MAX; }

 private:
  /// The minimum and maximum number of changes that each sector of a block can have received.
  struct Bounds {
    std::size_t least = 0;
    std::size_t most = SIZE_MAX;
  };

  void follow_write(const FileChange& change, std::size_t index, off_t size_after);
  void follow_discard(const FileChange& change, std::size_t index, off_t size_after);
  void keep(off_t block, std::size_t index);
  void lose(off_t block, std::size_t index);
  [[nodiscard]] Bounds bounds_at(off_t offset) const;
  /// Chooses at random how many changes survive in one sector or block. The same `place` always gets the same result. For a sector, pass
  /// its number as `place`. For a block, pass `~offset`, which cannot collide with a sector number.
  [[nodiscard]] std::size_t drawn_for(off_t place) const;

  const DiskState disk_;
  const std::size_t count_;
  off_t size_;
  bool in_order_ = true;
  bool tears_blocks_ = false;  ///< whether the sectors of one block may receive different numbers of changes
  std::size_t begun_ = 0;      ///< how many of the oldest changes the kernel had begun to write back without a sync
  std::uint64_t seed_ = 0;
  std::map<off_t, Bounds> blocks_;  ///< keyed by the block's offset
};

}  // namespace clio::tracer
