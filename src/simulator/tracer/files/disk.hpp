#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "src/simulator/tracer/files/name_journal.hpp"
#include "src/simulator/tracer/files/undo_log.hpp"

namespace clio::tracer {

/// What a program asks to be made durable.
struct Sync {
  enum class Kind : std::uint8_t {
    data,   ///< as by fdatasync(2): the bytes, and what is needed to find them
    all,    ///< as by fsync(2): the file's times and names too
    folder  ///< either call, for a folder
  };
  Kind kind = Kind::all;
  ByteRange bytes = {};
};

/// The disk below one host's data folder: what is not durable yet, and what is wrong with it.
class Disk {
 public:
  /// `bin` is as for NameJournal.
  Disk(Agenda& agenda, std::uint64_t seed, std::string folder, std::string bin);

  /// Whether a real path without links lies on it.
  [[nodiscard]] bool holds(const std::string& path) const { return is_within(path, folder_); }

  // What programs do. The first three throw Failure if the disk is in trouble.
  /// Returns how many of the bytes it takes.
  [[nodiscard]] off_t before_write(const FoundFile& file, off_t offset, off_t length);
  /// fallocate(2) is about to reserve blocks up to `end`.
  void before_allocation(const FoundFile& file, off_t end);
  /// Precondition: the file has these bytes.
  void before_hole(const FoundFile& file, ByteRange bytes);
  void before_resize(const FoundFile& file, off_t size);
  /// A change of the file's mode, owner or times.
  void change_attribute(const FileKey& file);
  /// As UndoLog::follow_mapping().
  [[nodiscard]] bool follow_mapping(const FoundFile& file);
  /// A program has created a regular file.
  void made(const std::string& path, const FileKey& file);
  /// As NameJournal::change().
  long change_name(NameJournal::Change change, const std::function<long()>& act);
  /// A program is about to rename the file over another.
  void before_replacing(const FileKey& file) { begin_write_back(DiskFormat::ext4, file); }
  /// A program has closed a file that it could write.
  void closed(const FileKey& file);
  /// The file's key now names a new file.
  void drop(const FileKey& file);
  [[nodiscard]] nlink_t kept_links(const FileKey& file) const { return names_.kept_links(file); }

  /// The device gets these bytes, but may keep them in its cache: a write with O_DIRECT, or sync_file_range(2).
  void hand_to_device(const FileKey& file, ByteRange bytes);
  /// A sync covers only the changes that were made before it began. Returns the mark to end it with.
  Serial begin_sync();
  /// Of a file or a folder. Returns 0, or a negative errno.
  [[nodiscard]] int end_sync(const FileKey& file, Serial mark, const Sync& sync);
  /// How many syncs of the file have failed.
  [[nodiscard]] std::uint64_t failed_syncs(const FileKey& file) const;
  void end_sync_of_all(Serial mark);
  void commit_journal();
  /// The file with this inode number that a program has mapped; its name may be gone.
  [[nodiscard]] std::optional<FileKey> mapped_file(ino_t number) const;

  // As in Simulator.
  Aftermath forget_unsynced(Outage outage);
  /// `then` runs when one of the next few syncs begins.
  void await_sync(std::function<void()> then);
  std::uint64_t set_trouble(DiskTrouble trouble);
  std::string corrupt(bool whole_sector);
  bool is_damaged();
  void repair();
  void end_setup();
  /// Somebody has replaced its files by new and durable ones.
  void renew();
  void reseed(std::uint64_t seed) { random_.seed(seed); }
  [[nodiscard]] bool is_full() const { return trouble_ == DiskTrouble::full; }

 private:
  /// What is not durable of one file.
  struct Log {
    UndoLog undo;
    Nanos dirty_since = 0;
    Serial last_change = 0;                 ///< of its inode, which fsync(2) commits
    ByFormat<Serial> last_change_for_data;  ///< the same for fdatasync(2)
    ByFormat<bool> writes_back_at_close;
  };
  /// What is remembered of a file that programs have written, also once that is durable.
  struct Written {
    off_t first_hole = 0;  ///< all blocks before it have been written, if only with zeros
    off_t reserved = 0;    ///< how far fallocate(2) has reserved blocks
    Nanos tick = -1;       ///< of the kernel's coarse clock, at the last write
    bool by_server = true;
    std::uint64_t failed_syncs = 0;
  };
  /// As in FileWithLoss. Only reports use it.
  struct Times {
    std::optional<Nanos> written, synced;
  };
  struct Damage {
    FileKey file;
    off_t offset;
    std::string sound, damaged;
  };

  [[nodiscard]] DiskState state_of(DiskFormat format) const { return {format, committed_[format], flushed_}; }
  [[nodiscard]] Serial next_serial();
  [[nodiscard]] Log& log_to_change(const FileKey& file);
  [[nodiscard]] Written& note_written(const FileKey& file);
  void discard(const FoundFile& file, FileChange::Kind kind, ByteRange bytes);
  void begin_write_back(DiskFormat format, const FileKey& file);
  void commit(DiskFormat format, Serial last);
  /// Commits the journal up to `mark` if a sync of the file needs any of it.
  void commit_for(const FileKey& file, const Log& log, Sync::Kind kind, Serial mark);
  void write_back_range(Log& log, ByteRange bytes, Serial mark);
  void drop_durable(Log& log) const { log.undo.drop_durable(state_of(DiskFormat::ext4), state_of(DiskFormat::xfs)); }
  [[nodiscard]] Serial draw_end_of_journal(DiskFormat format);
  /// The files that a server has written, and that have no name outside the folder.
  [[nodiscard]] std::vector<FoundFile> files_of_server() const;
  /// The path of a file that still holds the damage, or "".
  [[nodiscard]] static std::string holder_of(const Damage& damage, const std::vector<FoundFile>& files);
  [[nodiscard]] bool fails();
  void plan_write_back();
  void write_back();

  Agenda& agenda_;
  std::mt19937_64 random_;
  const std::string folder_;
  std::map<FileKey, Log> logs_;
  std::map<FileKey, Written> written_;
  std::map<FileKey, Times> times_;
  NameJournal names_;
  Serial serial_ = 0, flushed_ = 0;
  ByFormat<Serial> committed_;
  std::function<void()> at_sync_;
  std::uint64_t syncs_to_skip_ = 0;
  Timer write_back_;
  bool write_back_is_planned_ = false;
  Nanos xfs_dirty_since_ = 0;
  DiskTrouble trouble_ = DiskTrouble::none;
  std::uint64_t refusals_ = 0;  ///< since the trouble began
  std::vector<Damage> damage_;
};

}  // namespace clio::tracer
