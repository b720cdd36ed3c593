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

/// A program's request to make data durable.
struct Sync {
  enum class Kind : std::uint8_t {
    data,   ///< like fdatasync(2): the bytes, and the metadata needed to find them
    all,    ///< like fsync(2): also the file's times and names
    folder  ///< fsync(2) or fdatasync(2) on a directory
  };
  Kind kind = Kind::all;
  ByteRange bytes = {};
};

/// The simulated disk under one host's data directory. It tracks which changes are not yet durable, and applies disk faults.
class Disk {
 public:
  /// `folder` is the host's data directory. Removed files are kept in the directory `bin` until their removal is durable (see NameJournal).
  Disk(Agenda& agenda, std::uint64_t seed, std::string folder, std::string bin);

  /// True if `path`, which must be a real path without symbolic links, is on this disk.
  [[nodiscard]] bool holds(const std::string& path) const { return is_within(path, folder_); }

  // These functions notify the disk of programs' file operations. before_write(), before_allocation() and before_hole() throw Failure if a
  // disk fault makes the operation fail.
  /// Call this before a write. Returns how many of the `length` bytes may be written, which can be fewer if the disk is full.
  [[nodiscard]] off_t before_write(const FoundFile& file, off_t offset, off_t length);
  /// Call this before fallocate(2) reserves blocks up to `end`.
  void before_allocation(const FoundFile& file, off_t end);
  /// Call this before a hole is punched in the file. Precondition: `bytes` lies within the file.
  void before_hole(const FoundFile& file, ByteRange bytes);
  void before_resize(const FoundFile& file, off_t size);
  /// Records a change of the file's mode, owner or times.
  void change_attribute(const FileKey& file);
  /// Starts tracking a file that programs can modify through mmap(2).
  void follow_mapping(const FoundFile& file);
  [[nodiscard]] bool follows_mapping(ino_t number) const;
  /// Records that a program has created a regular file.
  void made(const std::string& path, const FileKey& file);
  /// Calls `act` to create, rename or remove a directory entry, and returns its result. Records the change if `act` succeeds.
  long change_name(NameJournal::Change change, const std::function<long()>& act);
  /// Call this before a rename in which `file` replaces an existing file.
  void before_replacing(const FileKey& file) { begin_write_back(DiskFormat::ext4, file); }
  /// Call this when a program closes a file that it had open for writing.
  void closed(const FileKey& file);
  /// Forgets the file. Call this when its device and inode number have been reused for a new file.
  void drop(const FileKey& file);
  [[nodiscard]] nlink_t kept_links(const FileKey& file) const { return names_.kept_links(file); }

  /// Sends these bytes to the device, which may keep them in its cache. Used for writes with O_DIRECT and for sync_file_range(2).
  void hand_to_device(const FileKey& file, ByteRange bytes);
  /// Starts a sync, which covers only the changes made so far. Returns the sync's sequence number, to pass to end_sync() as `mark`.
  Serial begin_sync();
  /// Completes the sync of a file or directory. Returns 0 or a negative errno.
  [[nodiscard]] int end_sync(const FileKey& file, Serial mark, const Sync& sync);
  [[nodiscard]] std::uint64_t failed_syncs(const FileKey& file) const;
  void end_sync_of_all(Serial mark);
  void commit_journal();
  /// Finds a mapped file by its inode number. The file may no longer have a name.
  [[nodiscard]] std::optional<FileKey> mapped_file(ino_t number) const;

  // These implement the disk functions of the Machines interface (machines.hpp).
  Aftermath forget_unsynced(Outage outage);
  /// Arranges for `then` to run at the start of one of the next few syncs, chosen at random.
  void await_sync(std::function<void()> then);
  std::uint64_t set_trouble(DiskTrouble trouble);
  std::string corrupt(bool whole_sector);
  bool is_damaged();
  void repair();
  void end_setup();
  /// Forgets all recorded changes and damage. Call this after the files have been replaced from outside (Machines::adopt_files()). The new
  /// files count as durable.
  void renew();
  void reseed(std::uint64_t seed) { random_.seed(seed); }
  [[nodiscard]] bool is_full() const { return trouble_ == DiskTrouble::full; }

 private:
  /// The changes to one file that are not yet durable.
  struct Log {
    UndoLog undo;
    Nanos dirty_since = 0;
    Serial last_change = 0;                 ///< the sequence number of the inode's last change, which fsync(2) must commit
    ByFormat<Serial> last_change_for_data;  ///< the latest inode change that fdatasync(2) must commit
    ByFormat<bool> writes_back_at_close;
  };
  /// The state of a file that programs have written. It is kept even after the writes are durable.
  struct Written {
    off_t first_hole = 0;  ///< all blocks before this offset have been written, possibly with zeros
    off_t reserved = 0;    ///< the offset up to which fallocate(2) has reserved blocks
    Nanos tick = -1;       ///< when the file was last written, in units of kCoarseClockTick (the resolution of mtime)
    bool by_server = true;
    std::uint64_t failed_syncs = 0;
  };
  /// When a file was last written and last synced. These times are used only to report what a power failure lost.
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
  /// If a sync of this `kind` needs metadata of the file that is not yet durable, commits the journal up to the sequence number `mark`.
  void commit_for(const FileKey& file, const Log& log, Sync::Kind kind, Serial mark);
  void write_back_range(Log& log, ByteRange bytes, Serial mark);
  void drop_durable(Log& log) const { log.undo.drop_durable(state_of(DiskFormat::ext4), state_of(DiskFormat::xfs)); }
  [[nodiscard]] Serial draw_end_of_journal(DiskFormat format);
  /// Returns the files that corrupt() may damage; see Machines::corrupt_file() and Machines::end_setup().
  [[nodiscard]] std::vector<FoundFile> files_of_server() const;
  /// Returns the path of the file among `files` in which `damage` is still present, or "" if there is none.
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
  std::uint64_t refusals_ = 0;  ///< the number of calls that the current DiskTrouble has affected
  std::vector<Damage> damage_;
};

}  // namespace clio::tracer
