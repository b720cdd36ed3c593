#pragma once

#include <deque>
#include <map>
#include <random>

#include "src/simulator/tracer/files/file_change.hpp"

namespace clio::tracer {

/// Draws what has reached the disk of one file when the power fails. Each sector is as it was after some number of the changes.
class Tear {
 public:
  /// `changes` are in the order in which they were made. Unless `torn`, only what is durable has reached the disk.
  Tear(const std::deque<FileChange>& changes, off_t present_size, const DiskState& disk, bool torn, std::mt19937_64& random);

  [[nodiscard]] off_t size() const { return size_; }
  /// Whether the change with this index has reached the sector in which `offset` lies.
  [[nodiscard]] bool reached(std::size_t index, off_t offset) const;
  /// Whether the journal has lost the block that the file now has at `offset`, so that no later write to it can show.
  [[nodiscard]] bool has_lost_block(off_t offset) const { return bounds_at(offset).most != SIZE_MAX; }

 private:
  /// How many of the changes each sector of a block may show.
  struct Bounds {
    std::size_t least = 0;
    std::size_t most = SIZE_MAX;
  };

  void follow_write(const FileChange& change, std::size_t index, off_t size_after);
  void follow_discard(const FileChange& change, std::size_t index, off_t size_after);
  void keep(off_t block, std::size_t index);
  void lose(off_t block, std::size_t index);
  [[nodiscard]] Bounds bounds_at(off_t offset) const;
  /// A random number of changes, which is always the same for one `place`: the number of a sector, or the complement of a block's offset.
  [[nodiscard]] std::size_t drawn_for(off_t place) const;

  const DiskState disk_;
  const std::size_t count_;
  off_t size_;
  bool in_order_ = true;
  bool tears_blocks_ = false;  ///< whether the sectors of a block may differ
  std::size_t begun_ = 0;      ///< how many changes the kernel had begun to write back by itself
  std::uint64_t seed_ = 0;
  std::map<off_t, Bounds> blocks_;  ///< by their offsets
};

}  // namespace clio::tracer
