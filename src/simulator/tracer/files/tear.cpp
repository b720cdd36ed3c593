// The kernel may have written back any block at any time, and the device may have kept any sector of it. The journal limits that:
// a new block or a larger size shows only if the journal was committed after its write. docs/disks.md has the rules and their sources.
// Tested by tests/simulator/tracer/disk_test.cpp, and held to real file systems by tests/simulator/tracer/real_disks_test.cpp.
#include "src/simulator/tracer/files/tear.hpp"

namespace clio::tracer {

Tear::Tear(const std::deque<FileChange>& changes, off_t present_size, const DiskState& disk, bool torn, std::mt19937_64& random)
    : disk_(disk), count_(changes.size()), size_(changes.empty() ? present_size : changes.front().old_size) {
  if (torn) {
    in_order_ = random() % 4 == 0;
    begun_ = !in_order_ && random() % 2 == 0 ? count_ : random() % (count_ + 1);
    tears_blocks_ = random() % 2 == 0;
    seed_ = random();
  }
  for (std::size_t index = 0; index < count_; ++index) {
    const off_t size_after = index + 1 < count_ ? changes[index + 1].old_size : present_size;
    if (changes[index].is_write())
      follow_write(changes[index], index, size_after);
    else
      follow_discard(changes[index], index, size_after);
  }
}

void Tear::follow_write(const FileChange& change, std::size_t index, off_t size_after) {
  const off_t block = start_of_block(change.bytes.begin);
  const bool may_be_in_journal = change.needs_journal() && change.serial <= disk_.committed;
  const bool written_back = may_be_in_journal && index < drawn_for(~block);
  if (written_back || change.has_durable_bytes(disk_))
    keep(block, index);
  else if (change.allocates)
    lose(block, index);

  // ext4 logs the size when it begins to write a block, and XFS when it has written it.
  const bool begun = may_be_in_journal && index < begun_ && disk_.format == DiskFormat::ext4;
  if (begun || written_back || change.has_durable_size(disk_)) size_ = std::max(size_, std::min(size_after, block + kBlockBytes));
}

void Tear::follow_discard(const FileChange& change, std::size_t index, off_t size_after) {
  const bool committed = change.has_durable_size(disk_);
  if (committed && change.kind == FileChange::Kind::resize) size_ = size_after;
  // A block that is cut in the middle stays, and gets its zeros as from a write.
  for (off_t block = next_block(change.bytes.begin); block < change.bytes.end; block += kBlockBytes) {
    if (committed)
      blocks_[block] = {.least = index + 1};
    else
      lose(block, index);
  }
}

void Tear::keep(off_t block, std::size_t index) {
  Bounds& bounds = blocks_[block];
  if (index < bounds.most) bounds.least = index + 1;
}

void Tear::lose(off_t block, std::size_t index) {
  Bounds& bounds = blocks_[block];
  bounds.most = std::min(bounds.most, index);
}

Tear::Bounds Tear::bounds_at(off_t offset) const {
  const auto found = blocks_.find(start_of_block(offset));
  return found == blocks_.end() ? Bounds() : found->second;
}

std::size_t Tear::drawn_for(off_t place) const {
  if (in_order_) return begun_;
  std::uint64_t draw = (seed_ + static_cast<std::uint64_t>(place)) * 0x9E3779B97F4A7C15U;  // SplitMix64's constants
  draw = (draw ^ draw >> 30) * 0xBF58476D1CE4E5B9U >> 32;
  const std::uint64_t kind = draw % 5;  // mostly a place has all of its changes or none
  return kind < 2 ? count_ : kind < 4 ? 0 : draw / 5 % count_;
}

bool Tear::reached(std::size_t index, off_t offset) const {
  const Bounds bounds = bounds_at(offset);
  return index < std::clamp(drawn_for(tears_blocks_ ? offset / kSector : ~start_of_block(offset)), bounds.least, bounds.most);
}

}  // namespace clio::tracer
