#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace clio::tracer {

/// The number of a simulated machine, counted from 0. Hosts are created on first use, or by listing them in Options::host_names.
using HostId = std::uint32_t;

/// A socket that accepts connections or datagrams.
struct Listener {
  std::uint16_t port = 0;
  bool is_stream = true;
  bool is_local = false;  ///< bound to a loopback address, so other hosts cannot reach it if Options::host_names is set

  friend bool operator==(const Listener&, const Listener&) = default;
};

enum class DiskTrouble : std::uint8_t {
  none,
  errors,  ///< some writes and syncs fail with EIO
  full     ///< files cannot grow
};

/// A change that a power failure has undone. File names are relative to the host's data directory.
struct Loss {
  enum class Kind : std::uint8_t { creation, rename, removal, resizing, bytes };
  Kind kind = Kind::bytes;
  std::string file;
  std::string old_name = {};  ///< set only for a rename
  std::uint64_t bytes = 0;
};

/// The file system whose behaviour is simulated, with its default options.
enum class DiskFormat : std::uint8_t { ext4, xfs };

/// How a power failure affects a disk.
struct Outage {
  bool torn = false;  ///< if true, some unsynced changes may survive; if false, only durable changes survive
  /// A file can keep its new size even though the data appended to it is lost. This is the probability that the power failure fills such
  /// gaps with random bytes, which is harsher than ext4 or XFS. It applies only if `torn` is true.
  double garbage = 0;
  std::optional<DiskFormat> format = {};  ///< chosen at random if nullopt
};

/// A file in which a power failure has undone writes or a resize. The times are in nanoseconds on the simulator's clock.
struct FileWithLoss {
  std::string name;
  std::optional<std::int64_t> written;  ///< when the last write happened; nullopt if there was none, or if the file is memory-mapped
  std::optional<std::int64_t> synced;   ///< when the last successful sync ended
};

/// What a power failure has done to a disk.
struct Aftermath {
  std::vector<Loss> losses;
  std::optional<DiskFormat> format;  ///< the file system that was simulated; nullopt if the harsher rule of Outage::garbage applied
  std::vector<FileWithLoss> files = {};
};

/// Controls the power, restarts and disks of simulated hosts. If a fault cannot be injected, the next Simulator::step() throws Error.
class Machines {
 public:
  /// Begins a power failure: the host sends no packets until a program starts on it again. Call this before killing the host's programs.
  virtual void go_silent(HostId host) = 0;
  /// Drops the data that `from` has sent to `to`, and that has not been delivered. Precondition: `from` is silent, so that a connection
  /// loses only its end.
  virtual void lose_in_flight(HostId from, HostId to) = 0;
  /// Call this when the host restarts. Soon afterwards, the host receives duplicates of some datagrams that were sent to it earlier.
  virtual void repeat_old_datagrams(HostId host) = 0;
  /// Completes a power failure: the host's directory loses some or all of the changes that were not durable.
  virtual Aftermath forget_unsynced(HostId host, Outage outage) = 0;
  /// Schedules `then`, with Simulator::at(), for the middle of one of the host's next few syncs. Replaces any earlier callback that is
  /// still waiting for a sync on this host.
  virtual void during_sync(HostId host, std::function<void()> then) = 0;
  /// Makes everything in the host's directory durable.
  virtual void sync_disk(HostId host) = 0;
  /// Starts or ends a disk fault. Returns the number of system calls that the previous fault affected.
  virtual std::uint64_t set_disk_trouble(HostId host, DiskTrouble trouble) = 0;
  /// Corrupts one bit or one sector of a file that programs have written in the host's directory. Files that also have a hard link outside
  /// that directory are skipped. Returns a description of the corrupted location, or "" if there is no data to corrupt.
  virtual std::string corrupt_file(HostId host, bool whole_sector) = 0;
  /// True if a file still contains damage from corrupt_file().
  virtual bool is_damaged(HostId host) = 0;
  /// Restores the bytes that corrupt_file() damaged, unless programs have replaced them.
  virtual void repair_files(HostId host) = 0;
  /// Call this after you have written to the host's directory yourself. Its files are then treated as new and synced.
  virtual void adopt_files(HostId host) = 0;
  /// Deletes the files in the host's /dev/shm and its tmpfs mounts. Call this while no program runs on the host.
  virtual void empty_shared_memory(HostId host) = 0;
  /// Returns the real path of a non-empty file that the host has written outside the run's directories, or "" if there is none.
  [[nodiscard]] virtual std::string file_written_outside(HostId host) = 0;
  /// Describes the first data that a fault should have been able to destroy, but could not. Returns "" if there is none.
  [[nodiscard]] virtual std::string data_beyond_faults() = 0;
  /// Marks the end of the host's setup. All files written so far become durable, and corrupt_file() skips them until they are written
  /// again.
  virtual void end_setup(HostId host) = 0;

 protected:
  ~Machines() = default;
};

}  // namespace clio::tracer
