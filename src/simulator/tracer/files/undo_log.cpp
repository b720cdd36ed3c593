// The model and its sources are in docs/disks.md. Tested by tests/simulator/tracer/disk_test.cpp.
#include "src/simulator/tracer/files/undo_log.hpp"

#include <algorithm>
#include <ranges>

#include "src/simulator/tracer/files/tear.hpp"

namespace clio::tracer {
namespace {

/// Beyond this, a file's oldest changes become durable, as they do when a real kernel has too many dirty pages.
constexpr std::size_t kUndoMemoryOfFile = std::size_t{64} << 20;
/// The same at a truncation or the sync of a range. These search the changes, so a loop of them would otherwise take quadratic time.
constexpr std::size_t kChangesToSearchMax = 1024;
constexpr off_t kNoLimit = ByteRange().end;

constexpr std::size_t as_size(off_t number) { return static_cast<std::size_t>(number); }
constexpr off_t end_of_sector(off_t offset) { return (offset / kSector + 1) * kSector; }
bool is_zeros(std::string_view bytes) { return bytes.find_first_not_of('\0') == std::string_view::npos; }

/// The part of `bytes` between two offsets, with zeros beyond their end.
std::string padded_part(std::string_view bytes, off_t from, off_t to) {
  std::string part(bytes.substr(std::min(as_size(from), bytes.size()), as_size(to - from)));
  part.resize(as_size(to - from));
  return part;
}

std::string bytes_before(const FileChange& change, off_t from, off_t to) {
  return padded_part(change.old_bytes, from - change.bytes.begin, to - change.bytes.begin);
}

/// A discard counts with all its bytes, so that the result does not depend on where the real file has holes.
std::size_t memory_of(const FileChange& change) {
  const off_t discarded = std::max<off_t>(change.bytes.end - change.bytes.begin, 0);
  return sizeof(FileChange) + (change.is_write() ? change.old_bytes.size() : as_size(discarded));
}

}  // namespace

void UndoLog::before_write(const FoundFile& file, ByteRange bytes, Serial serial, off_t first_hole) {
  forget_given_up(bytes);
  off_t size = file.status.st_size;
  const off_t first = start_of_block(bytes.begin);
  const off_t last = std::min(size, next_block(bytes.end));
  const bool needs_bytes = first < last && (bytes.begin < size || first >= first_hole);
  const std::string old = needs_bytes ? RealFile(file.path).read(first, last - first) : "";
  // A write beyond the last block clears the rest of that one.
  if (size < next_block(size) && next_block(size) <= first) {
    add({.serial = serial, .bytes = {size, next_block(size)}, .old_size = size});
    size = next_block(size);
  }
  for (off_t block = first; block < bytes.end; block += kBlockBytes) {
    const ByteRange part{std::max(block, bytes.begin), std::min(block + kBlockBytes, bytes.end)};
    FileChange change{.serial = serial, .bytes = part, .old_size = size};
    if (part.begin < size) change.old_bytes = padded_part(old, part.begin - first, std::min(part.end, size) - first);
    change.allocates =
        block >= last || (block >= first_hole && is_zeros(std::string_view(old).substr(as_size(block - first), kBlockBytes)));
    // An append within a block that ext4 has placed changes the size in the journal at once, long before its bytes are written.
    if (part.end > size && !change.allocates && is_placed(block)) change.sized.ext4 = serial;
    size = std::max(size, part.end);
    add(std::move(change));
  }
}

void UndoLog::before_discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes, Serial serial) {
  FileChange change{.kind = kind, .serial = serial, .bytes = bytes, .old_size = file.status.st_size};
  change.written = change.sized = {serial, serial};
  if (bytes.begin < bytes.end) {
    forget_given_up(bytes);
    change.old_bytes = RealFile(file.path).read_up_to_last_hole(bytes.begin, bytes.end - bytes.begin);
  }
  add(std::move(change));
}

bool UndoLog::is_placed(off_t block) const {
  const auto last = std::ranges::find_if(std::views::reverse(changes_), [&](const FileChange& change) {
    return change.is_write() && change.needs_journal() && start_of_block(change.bytes.begin) == block;
  });
  return last == changes_.rend() || last->sized.ext4 != kNotYet;
}

void UndoLog::add(FileChange change) {
  memory_ += memory_of(change);
  changes_.push_back(std::move(change));
  while (memory_ > kUndoMemoryOfFile && changes_.size() > 1) make_room();
}

void UndoLog::make_room() {
  has_dropped_size_ |= changes_.front().needs_journal();
  drop_oldest();
}

void UndoLog::drop_oldest() {
  if (!changes_.front().is_write()) durable_.clear(changes_.front().bytes);
  memory_ -= memory_of(changes_.front());
  changes_.pop_front();
}

void UndoLog::follow_mapping(const FoundFile& file) {
  if (mapped_) return;
  mapped_ = std::make_unique<RealFile>(file.path);
  durable_.load(*mapped_, {});
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    durable_.clear({.begin = change->old_size});
    durable_.write(change->bytes.begin, change->old_bytes);
  }
}

void UndoLog::begin_write_back(Serial now) {
  for (FileChange& change : changes_) {
    if (change.needs_journal()) change.sized.ext4 = std::min(change.sized.ext4, now);
  }
}

void UndoLog::write_back(DiskFormat format, ByteRange bytes, Serial mark, Serial now) {
  while (bytes.end != kNoLimit && changes_.size() > kChangesToSearchMax) make_room();
  for (FileChange& change : changes_) {
    if (change.serial > mark || !change.is_synced_with(bytes)) continue;
    change.written[format] = std::min(change.written[format], now);
    if (change.needs_journal()) change.sized[format] = std::min(change.sized[format], now);
  }
}

void UndoLog::drop_durable(const DiskState& one, const DiskState& other) {
  while (!mapped_ && !changes_.empty() && changes_.front().is_durable(one) && changes_.front().is_durable(other)) drop_oldest();
}

void UndoLog::sync_mapping(ByteRange bytes) {
  if (!mapped_) return;
  while (!changes_.empty()) drop_oldest();
  durable_.clear({.begin = mapped_->size()});
  durable_.load(*mapped_, bytes);
}

void UndoLog::give_up(ByteRange bytes, Serial mark) {
  for (; !changes_.empty() && changes_.front().serial <= mark; drop_oldest()) {
    const FileChange& change = changes_.front();
    if (!change.is_write()) forget_given_up(change.bytes);
    if (!change.is_write() || mapped_ || change.is_written_back() || !change.is_synced_with(bytes)) continue;
    const auto [begin, end] = change.bytes;
    given_up_[start_of_block(begin)].push_back({begin, bytes_before(change, begin, end)});
  }
  for (const FileChange& later : changes_) forget_given_up(later.bytes);
}

void UndoLog::forget_given_up(ByteRange bytes) {
  if (bytes.begin < bytes.end) given_up_.erase(given_up_.lower_bound(start_of_block(bytes.begin)), given_up_.lower_bound(bytes.end));
}

std::vector<Serial> UndoLog::discards() const {
  std::vector<Serial> serials;
  for (const FileChange& change : changes_) {
    if (!change.is_write()) serials.push_back(change.serial);
  }
  return serials;
}

Serial UndoLog::last_in_journal(DiskFormat format) const {
  Serial last = 0;
  for (const FileChange& change : changes_) {
    for (const Serial serial : {change.sized[format], change.written[format]}) {
      if (change.needs_journal() && serial != kNotYet) last = std::max(last, serial);
    }
  }
  return last;
}

off_t UndoLog::first_new_block(DiskFormat format, off_t from) const {
  off_t first = kNoLimit;
  for (const FileChange& change : changes_) {
    if (change.allocates && change.bytes.begin >= from && change.written[format] == kNotYet) first = std::min(first, change.bytes.begin);
  }
  return first;
}

off_t UndoLog::first_append(DiskFormat format) const {
  off_t first = kNoLimit;
  for (const FileChange& change : changes_) {
    if (change.bytes.end > change.old_size && change.written[format] == kNotYet) first = std::min(first, change.old_size);
  }
  return first;
}

std::uint64_t UndoLog::undo(const std::string& path, std::mt19937_64& random, const PowerCut& cut) {
  if (!mapped_ && changes_.empty() && given_up_.empty()) return 0;
  const RealFile file(path);
  const Tear tear(changes_, file.size(), cut.disk, cut.torn, random);
  std::uint64_t lost = mapped_ ? undo_mapping(tear, random, cut) : undo_changes(file, tear, random, cut);
  for (const auto& [block, pieces] : given_up_) {
    for (auto piece = pieces.rbegin(); piece != pieces.rend() && !mapped_; ++piece) {
      file.write(piece->offset, piece->bytes);
      lost += piece->bytes.size();
    }
  }
  file.resize(tear.size());
  return lost;
}

std::uint64_t UndoLog::undo_changes(const RealFile& file, const Tear& tear, std::mt19937_64& random, const PowerCut& cut) const {
  off_t limit = kNoLimit;  // what a durable truncation has cut off never comes back
  std::uint64_t lost = 0;
  for (std::size_t index = changes_.size(); index-- > 0;) {
    const FileChange& change = changes_[index];
    if (change.shrinks() && change.is_durable(cut.disk)) limit = std::min(limit, change.bytes.begin);
    const off_t end = std::min(change.bytes.end, limit);
    for (off_t from = change.bytes.begin, to = from; from < end; from = to) {
      const bool reached = tear.reached(index, from);
      while (to < end && tear.reached(index, to) == reached) to = std::min(end, end_of_sector(to));
      const off_t inside = std::clamp(tear.size(), from, to);
      if (change.is_write()) lost += as_size(to - (reached ? inside : from));
      if (reached || inside == from) continue;
      std::string bytes = bytes_before(change, from, inside);
      for (off_t at = std::max(from, change.old_size); cut.garbage && at < inside; ++at)
        bytes[as_size(at - from)] = static_cast<char>(random());
      file.write(from, bytes);
    }
  }
  return lost;
}

std::uint64_t UndoLog::undo_mapping(const Tear& tear, std::mt19937_64& random, const PowerCut& cut) {
  for (const FileChange& change : changes_) {
    if (!change.is_write() && change.is_durable(cut.disk)) durable_.clear(change.bytes);
  }
  const off_t size = mapped_->size();
  SparseCopy present;
  present.load(*mapped_, {});
  for (const auto& [offset, block] : durable_.blocks) present.blocks.try_emplace(offset, kBlockBytes, '\0');
  std::uint64_t lost = 0;
  for (const auto& [offset, block] : present.blocks) {
    const std::string durable = durable_.block_at(offset);
    const off_t unit = is_zeros(durable) ? kBlockBytes : kSector;  // the first write to a block shows wholly or not at all
    for (off_t at = offset; at < std::min(offset + kBlockBytes, std::max(tear.size(), size)); at += unit) {
      const std::string now = padded_part(block, at - offset, at - offset + unit),
                        before = padded_part(durable, at - offset, at - offset + unit);
      if (before == now || (cut.torn && at < tear.size() && !tear.has_lost_block(at) && random() % 2 == 0)) continue;
      mapped_->write(at, before);
      for (std::size_t i = 0; i < now.size() && as_size(at) + i < as_size(size); ++i) lost += before[i] != now[i] ? 1 : 0;
    }
  }
  return lost;
}

}  // namespace clio::tracer
