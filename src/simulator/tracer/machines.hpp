#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace clio::tracer {

/// A simulated machine, numbered from 0. It exists once a call mentions it, or if Options::host_names has it.
using HostId = std::uint32_t;

/// A socket that takes connections or datagrams.
struct Listener {
  std::uint16_t port = 0;
  bool is_stream = true;
  bool is_local = false;  ///< it is bound to a loopback address, so other named hosts do not reach it

  friend bool operator==(const Listener&, const Listener&) = default;
};

enum class DiskTrouble : std::uint8_t {
  none,
  errors,  ///< some writes and syncs fail with EIO
  full     ///< files cannot grow
};

/// Something that a power failure has taken back. Names are relative to the host's folder.
struct Loss {
  enum class Kind : std::uint8_t { creation, rename, removal, resizing, bytes };
  Kind kind = Kind::bytes;
  std::string file;
  std::string old_name = {};  ///< of a rename
  std::uint64_t bytes = 0;
};

/// A file system, with its default options.
enum class DiskFormat : std::uint8_t { ext4, xfs };

/// How a power failure hits a disk.
struct Outage {
  bool torn = false;                      ///< whether any part of what is not durable may survive
  double garbage = 0;                     ///< the chance that a torn one leaves random bytes in appends, which no DiskFormat does
  std::optional<DiskFormat> format = {};  ///< drawn if it is empty
};

/// A file that has lost bytes or a change of its size. The times are in nanoseconds on the simulator's clock.
struct FileWithLoss {
  std::string name;
  std::optional<std::int64_t> written;  ///< the last write; empty if there was none, or if the file is mapped
  std::optional<std::int64_t> synced;   ///< the end of the last successful sync
};

/// What a power failure has done to a disk.
struct Aftermath {
  std::vector<Loss> losses;
  std::optional<DiskFormat> format;  ///< the file system that can leave this; empty if garbage was allowed
  std::vector<FileWithLoss> files = {};
};

/// The power, the restarts and the disks of simulated hosts. A fault that cannot be carried out makes the next Simulator::step() throw
/// Error.
class Machines {
 public:
  /// A power failure begins with this, before the host's programs are killed. Its peers hear nothing, until a program starts there again.
  virtual void go_silent(HostId host) = 0;
  /// Call it when the host restarts. Soon after, it gets copies of some datagrams that were sent to it before.
  virtual void repeat_old_datagrams(HostId host) = 0;
  /// A power failure ends with this: the host's folder loses what was not durable, or a part of that.
  virtual Aftermath forget_unsynced(HostId host, Outage outage) = 0;
  /// As Simulator::at(), in the middle of one of the host's next few syncs. It replaces such a call that is still to come.
  virtual void during_sync(HostId host, std::function<void()> then) = 0;
  /// Makes everything in the host's folder durable.
  virtual void sync_disk(HostId host) = 0;
  /// Returns how many calls the trouble until now has hit.
  virtual std::uint64_t set_disk_trouble(HostId host, DiskTrouble trouble) = 0;
  /// Damages one bit, or a sector, of a file that programs have written in the host's folder. A file with a hard link from elsewhere is
  /// spared. Says where; empty if no such file holds anything.
  virtual std::string corrupt_file(HostId host, bool whole_sector) = 0;
  /// Whether a file still holds such damage.
  virtual bool is_damaged(HostId host) = 0;
  /// Puts back what corrupt_file() has damaged, unless programs have replaced it.
  virtual void repair_files(HostId host) = 0;
  /// Call it after you have written the host's folder yourself. Its files count as new and synced.
  virtual void adopt_files(HostId host) = 0;
  /// The real path of the host's own /tmp, which no fault hits. Empty if it has none.
  [[nodiscard]] virtual std::string temporary_folder(HostId host) = 0;
  /// The real path of a file with content that the host has written outside the run's folders. Empty if there is none.
  [[nodiscard]] virtual std::string file_written_outside(HostId host) = 0;
  /// What programs have written so far becomes durable, and corrupt_file() spares it unless they write it again.
  virtual void end_setup(HostId host) = 0;

 protected:
  ~Machines() = default;
};

}  // namespace clio::tracer
