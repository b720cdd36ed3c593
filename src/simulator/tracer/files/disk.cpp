// An undo log belongs to the inode, so it survives renames and closes. A power failure first takes back names, and then walks the folder
// to find the files again. Tested by tests/simulator/tracer/disk_test.cpp.
#include "src/simulator/tracer/files/disk.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {
namespace {

// Linux's vm.dirty_writeback_centisecs and vm.dirty_expire_centisecs. They are also how often ext4 and XFS commit their journals.
constexpr Nanos kWriteBackEvery = 5 * kSecond, kDirtyExpiresAfter = 30 * kSecond;
constexpr Nanos kWriteBackTakes = 2 * kMillisecond;
constexpr Nanos kCoarseClockTick = 4 * kMillisecond;  // with CONFIG_HZ=250, as in Debian
constexpr off_t kLongestWrite = 0x7ffff000;           // see write(2)
constexpr std::uint64_t kOneErrorIn = 3;

}  // namespace

Disk::Disk(Agenda& agenda, std::uint64_t seed, std::string folder, std::string bin)
    : agenda_(agenda), random_(seed), folder_(std::move(folder)), names_(std::move(bin)), write_back_(agenda) {}

off_t Disk::before_write(const FoundFile& file, off_t offset, off_t length) {
  if (length <= 0 || offset < 0 || offset > ByteRange().end - kBlockBytes - kLongestWrite) return length;
  if (fails()) throw Failure{EIO};
  if (const off_t inside = std::max<off_t>(file.status.st_size - offset, 0); is_full() && length > inside) {
    length = inside + (refusals_++ == 0 ? static_cast<off_t>(random_() % static_cast<std::uint64_t>(length - inside)) : 0);
    if (length == 0) throw Failure{ENOSPC};
  }
  const ByteRange bytes{offset, offset + std::min(length, kLongestWrite)};
  Log& log = log_to_change(key_of(file.status));
  Written& written = note_written(key_of(file.status));
  log.undo.before_write(file, bytes, serial_, written.first_hole);
  if (log.undo.take_overflow()) commit_journal();
  if (start_of_block(offset) <= written.first_hole) written.first_hole = std::max(written.first_hole, next_block(bytes.end));
  times_[key_of(file.status)].written = agenda_.now();
  // A write changes the inode only if the clock has ticked since the last one.
  if (const Nanos tick = agenda_.now() / kCoarseClockTick; std::exchange(written.tick, tick) != tick) log.last_change = serial_;
  return length;
}

void Disk::before_allocation(const FoundFile& file, off_t end) {
  if (is_full() && end > file.status.st_size) {
    ++refusals_;
    throw Failure{ENOSPC};
  }
  const FileKey key = key_of(file.status);
  change_attribute(key);
  Written& written = note_written(key);
  written.reserved = std::max(written.reserved, next_block(end));
  if (end > written.first_hole) logs_[key].last_change_for_data.ext4 = serial_;
}

void Disk::before_resize(const FoundFile& file, off_t size) {
  if (size < 0) return;
  const off_t old_size = file.status.st_size;
  off_t& reserved = note_written(key_of(file.status)).reserved;
  if (size <= old_size) reserved = std::min(reserved, next_block(size));
  Log& log = log_to_change(key_of(file.status));
  // Before XFS logs a size, it writes back the appends below that, and the block in which it cuts.
  log.undo.write_back(DiskFormat::xfs, {log.undo.first_append(DiskFormat::xfs), size}, serial_, serial_);
  if (size <= old_size) log.undo.write_back(DiskFormat::xfs, {size, size + 1}, serial_, serial_);
  // When a file grows, both clear the rest of its last block, and write that block before they commit.
  if (size > old_size && old_size % kBlockBytes != 0) {
    log.undo.write_back(DiskFormat::xfs, {old_size, old_size + 1}, serial_, serial_);
    if (log.undo.is_placed(start_of_block(old_size))) log.undo.write_back(DiskFormat::ext4, {old_size, old_size + 1}, serial_, serial_);
  }
  log.writes_back_at_close.ext4 |= size == 0;
  log.writes_back_at_close.xfs |= size <= old_size && old_size > 0;
  discard(file, FileChange::Kind::resize, {std::min(size, old_size), old_size});
}

void Disk::before_hole(const FoundFile& file, ByteRange bytes) {
  // Only whole blocks are freed. The bytes beside them are overwritten with zeros.
  const off_t begin = std::min(next_block(bytes.begin), bytes.end);
  const off_t end = bytes.end == file.status.st_size ? bytes.end : std::max(begin, start_of_block(bytes.end));
  (void)before_write(file, bytes.begin, begin - bytes.begin);
  (void)before_write(file, end, bytes.end - end);
  discard(file, FileChange::Kind::hole, {begin, end});
}

void Disk::discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes) {
  Log& log = log_to_change(key_of(file.status));
  log.undo.before_discard(file, kind, bytes, serial_);
  if (log.undo.take_overflow()) commit_journal();
  Written& written = note_written(key_of(file.status));
  written.first_hole = std::min(written.first_hole, next_block(bytes.begin));
}

void Disk::change_attribute(const FileKey& file) {
  Log& log = log_to_change(file);
  log.last_change = log.last_change_for_data.xfs = serial_;
}

void Disk::follow_mapping(const FoundFile& file) {
  (void)note_written(key_of(file.status));
  Log& log = log_to_change(key_of(file.status));
  // A mapping keeps one old copy, which cannot hold a mixture of durable and other writes. So the kernel writes back all of them now.
  const bool is_mixed = !log.undo.is_mapped() && log.undo.has_written_back();
  log.undo.follow_mapping(file);
  if (is_mixed) write_back_range(log, {}, serial_);
}

bool Disk::follows_mapping(ino_t number) const {
  const std::optional<FileKey> file = mapped_file(number);
  return file && logs_.at(*file).undo.is_mapped();
}

void Disk::made(const std::string& path, const FileKey& file) {
  Log& log = log_to_change(file);
  log.last_change_for_data = {serial_, serial_};
  names_.made(path, serial_);
}

long Disk::change_name(NameJournal::Change change, const std::function<long()>& act) {
  return names_.change(std::move(change), next_serial(), act);
}

void Disk::closed(const FileKey& file) {
  const auto log = logs_.find(file);
  for (const DiskFormat format : kDiskFormats) {
    if (log != logs_.end() && std::exchange(log->second.writes_back_at_close[format], false)) begin_write_back(format, file);
  }
}

/// Nobody waits for it, so the journal may be committed before it ends.
void Disk::begin_write_back(DiskFormat format, const FileKey& file) {
  const auto log = logs_.find(file);
  const auto written = written_.find(file);
  if (log == logs_.end() || written == written_.end()) return;
  // It happens only if a block of the file has no place on the disk yet.
  if (log->second.undo.first_new_block(format, written->second.reserved) == ByteRange().end) return;
  const Serial mark = next_serial();
  if (format == DiskFormat::ext4) log->second.undo.begin_write_back(mark);
  agenda_.at(agenda_.now() + kWriteBackTakes, [this, format, file, mark] {
    if (const auto later = logs_.find(file); later != logs_.end()) later->second.undo.write_back(format, {}, mark, next_serial());
  });
}

Serial Disk::next_serial() {
  if (serial_ == committed_.xfs) xfs_dirty_since_ = agenda_.now();
  plan_write_back();
  return ++serial_;
}

/// Also gives the change its serial, which is then `serial_`.
Disk::Log& Disk::log_to_change(const FileKey& file) {
  Log& log = logs_[file];
  if (!log.undo.is_dirty()) log.dirty_since = agenda_.now();
  (void)next_serial();
  times_.try_emplace(file);  // so that a sync of the whole disk counts for it
  return log;
}

Disk::Written& Disk::note_written(const FileKey& file) {
  Written& written = written_[file];
  written.by_server = true;
  return written;
}

void Disk::drop(const FileKey& file) {
  logs_.erase(file);
  written_.erase(file);
  times_.erase(file);
  std::erase_if(damage_, [&](const Damage& damage) { return damage.file == file; });
}

void Disk::commit(DiskFormat format, Serial last) {
  committed_[format] = std::max(committed_[format], std::min(last, serial_));
  names_.commit(std::min(committed_.ext4, committed_.xfs));
}

void Disk::commit_journal() {
  for (const DiskFormat format : kDiskFormats) commit(format, serial_);
}

std::optional<FileKey> Disk::mapped_file(ino_t number) const {
  const auto found = std::ranges::find_if(logs_, [&](const auto& entry) { return entry.first.second == number; });
  return found == logs_.end() ? std::nullopt : std::optional(found->first);
}

bool Disk::fails() {
  const bool fails = trouble_ == DiskTrouble::errors && random_() % kOneErrorIn == 0;
  refusals_ += fails ? 1 : 0;
  return fails;
}

Serial Disk::begin_sync() {
  if (at_sync_ && syncs_to_skip_-- == 0) std::exchange(at_sync_, nullptr)();
  return next_serial();
}

void Disk::await_sync(std::function<void()> then) {
  constexpr std::uint64_t kSyncsOfOneUpdateMax = 3;
  at_sync_ = std::move(then);
  syncs_to_skip_ = random_() % kSyncsOfOneUpdateMax;
}

void Disk::write_back_range(Log& log, ByteRange bytes, Serial mark) {
  for (const DiskFormat format : kDiskFormats) log.undo.write_back(format, bytes, mark, mark);
  // Nobody has seen whether a mapped file has got new blocks.
  if (log.undo.take_overflow() || log.undo.is_mapped()) commit_journal();
  log.undo.sync_mapping(bytes);
}

void Disk::hand_to_device(const FileKey& file, ByteRange bytes) {
  if (const auto log = logs_.find(file); log != logs_.end()) write_back_range(log->second, bytes, next_serial());
}

int Disk::end_sync(const FileKey& file, Serial mark, const Sync& sync) {
  Log& log = logs_[file];
  if (fails()) {
    for (const DiskFormat format : kDiskFormats) commit(format, mark);  // the log forgets its sizes, so the journal must have them
    log.undo.give_up(sync.bytes, mark);
    if (const auto written = written_.find(file); written != written_.end()) ++written->second.failed_syncs;
    return -EIO;
  }
  write_back_range(log, sync.bytes, mark);
  commit_for(file, log, sync.kind, mark);
  flushed_ = std::max(flushed_, mark);  // MySQL's O_DIRECT_NO_FSYNC relies on that
  drop_durable(log);
  log.writes_back_at_close.xfs = false;
  times_[file].synced = agenda_.now();
  if (sync.bytes.end == ByteRange().end) log.dirty_since = agenda_.now();
  return 0;
}

std::uint64_t Disk::failed_syncs(const FileKey& file) const {
  const auto written = written_.find(file);
  return written == written_.end() ? 0 : written->second.failed_syncs;
}

void Disk::commit_for(const FileKey& file, const Log& log, Sync::Kind kind, Serial mark) {
  for (const DiskFormat format : kDiskFormats) {
    Serial needed = std::max(log.undo.last_in_journal(format), log.last_change_for_data[format]);
    if (kind != Sync::Kind::data) needed = std::max(needed, log.last_change);
    if (kind != Sync::Kind::data || format == DiskFormat::xfs) needed = std::max(needed, names_.last_change_of(file));
    if (kind == Sync::Kind::folder && format == DiskFormat::ext4) needed = mark;
    if (needed > committed_[format]) commit(format, mark);
  }
}

void Disk::end_sync_of_all(Serial mark) {
  mark = std::min(mark, serial_);
  flushed_ = std::max(flushed_, mark);
  for (const DiskFormat format : kDiskFormats) commit(format, mark);
  for (auto& [file, times] : times_) times.synced = agenda_.now();
  for (auto& [file, log] : logs_) {
    write_back_range(log, {}, mark);
    drop_durable(log);
    log.dirty_since = agenda_.now();
  }
}

void Disk::plan_write_back() {
  if (!std::exchange(write_back_is_planned_, true)) write_back_.set(agenda_.now() + kWriteBackEvery, [this] { write_back(); });
}

void Disk::write_back() {
  const Nanos expired = agenda_.now() - kDirtyExpiresAfter;
  for (auto& [file, log] : logs_) {
    if (log.dirty_since > expired || !log.undo.is_dirty()) continue;
    flushed_ = next_serial();
    write_back_range(log, {}, flushed_);
    log.dirty_since = agenda_.now();
  }
  commit(DiskFormat::ext4, serial_);
  if (xfs_dirty_since_ <= expired) commit(DiskFormat::xfs, serial_);
  for (auto& [file, log] : logs_) drop_durable(log);
  // A log also tells a sync whether to commit the journal.
  const bool is_committed = committed_.xfs == serial_;
  if (is_committed) std::erase_if(logs_, [](const auto& entry) { return !entry.second.undo.is_needed(); });
  write_back_is_planned_ = false;
  if (!is_committed || std::ranges::any_of(logs_, [](const auto& entry) { return entry.second.undo.is_dirty(); })) plan_write_back();
}

/// The journal may have been committed at any moment. Each gap between changes of names and sizes is equally likely.
Serial Disk::draw_end_of_journal(DiskFormat format) {
  std::vector<Serial> borders = names_.pending();
  for (const auto& [file, log] : logs_) {
    for (const Serial serial : log.undo.discards()) borders.push_back(serial);
  }
  std::erase_if(borders, [&](Serial serial) { return serial <= committed_[format]; });
  borders.push_back(committed_[format]);
  borders.push_back(serial_ + 1);
  std::ranges::sort(borders);
  const std::size_t gap = random_() % (borders.size() - 1);
  return random_() % 2 == 0 ? borders[gap + 1] - 1 : borders[gap] + random_() % (borders[gap + 1] - borders[gap]);
}

Aftermath Disk::forget_unsynced(Outage outage) {
  constexpr std::uint64_t kSteps = 1'000'000;
  const DiskFormat drawn = kDiskFormats[random_() % kDiskFormats.size()];
  const bool garbage = static_cast<double>(random_() % kSteps) / kSteps < outage.garbage && outage.torn;
  // Only in ext4 can a size be ahead of its bytes, which leaves room for garbage.
  PowerCut cut{state_of(garbage ? DiskFormat::ext4 : outage.format.value_or(drawn)), outage.torn, garbage};
  if (outage.torn) cut.disk.committed = draw_end_of_journal(cut.disk.format);

  std::vector<Loss> lost = names_.undo(cut.disk.committed + 1);
  std::vector<FileWithLoss> damaged;
  for (const FoundFile& file : files_below(folder_)) {
    const auto log = logs_.extract(key_of(file.status));
    if (!log || !S_ISREG(file.status.st_mode)) continue;
    UndoLog& undo = log.mapped().undo;
    const std::size_t lost_before = lost.size();
    if (const std::vector<Serial> discards = undo.discards(); !discards.empty() && discards.back() > cut.disk.committed)
      lost.push_back({Loss::Kind::resizing, file.path});
    if (const auto written = written_.find(log.key()); written != written_.end())
      written->second.first_hole = std::min(written->second.first_hole, start_of_block(undo.first_new_block(cut.disk.format)));
    if (const std::uint64_t bytes = undo.undo(file.path, random_, cut); bytes > 0) lost.push_back({.file = file.path, .bytes = bytes});
    if (const Times& times = times_[log.key()]; lost.size() > lost_before)
      damaged.push_back({file.path.substr(folder_.size() + 1), undo.is_mapped() ? std::nullopt : times.written, times.synced});
  }
  logs_.clear();
  commit_journal();
  for (Loss& one : lost) {
    for (std::string* name : {&one.file, &one.old_name}) name->erase(0, holds(*name) ? folder_.size() + 1 : 0);
  }
  return {std::move(lost), garbage ? std::nullopt : std::optional(cut.disk.format), std::move(damaged)};
}

std::uint64_t Disk::set_trouble(DiskTrouble trouble) {
  trouble_ = trouble;
  return std::exchange(refusals_, 0);
}

void Disk::end_setup() {
  end_sync_of_all(serial_);
  for (auto& [file, written] : written_) written.by_server = false;
}

void Disk::renew() {
  commit_journal();
  logs_.clear();
  written_.clear();
  times_.clear();
  damage_.clear();
}

}  // namespace clio::tracer
