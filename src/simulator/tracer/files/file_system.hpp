#pragma once

#include <cerrno>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/files/disk.hpp"
#include "src/simulator/tracer/files/file_watches.hpp"
#include "src/simulator/tracer/files/inodes.hpp"
#include "src/simulator/tracer/files/input_watch.hpp"
#include "src/simulator/tracer/files/paths.hpp"

namespace clio::tracer {

inline constexpr std::string_view kSharedMemoryFolder = "/dev/shm";

/// What the handlers of this folder share.
struct FileSystem {
  FileSystem(Agenda& agenda, Options given);
  ~FileSystem();
  FileSystem(const FileSystem&) = delete;
  FileSystem& operator=(const FileSystem&) = delete;

  /// Call it for every file that a program creates: the kernel may have given it the key of a deleted one.
  void created(const FileStatus& status, Nanos wall);
  /// Call it for every name that a program makes or removes, with the absolute path.
  void named(const Call& call, const std::string& path);
  /// Call it whenever a program changes the content of a file. `path` leads the tracer to it.
  void modified(const Call& call, const FileKey& file, const std::string& path);
  /// Call it for every file that a program opens for writing, with the absolute path.
  void writes_to(const Call& call, const std::string& path);
  /// As in Files.
  [[nodiscard]] std::string changed_outside() const;
  [[nodiscard]] std::string file_written_outside(HostId host) const;
  void reseed(std::uint64_t seed);
  [[nodiscard]] std::string folder_of(HostId host) const;
  [[nodiscard]] Disk& disk_of(HostId host);
  /// The caller's disk, if faults can hit the file that the tracer finds at this path; else null.
  [[nodiscard]] Disk* disk_with(const Call& call, const std::string& path);
  /// How long a sync takes that the caller begins now.
  [[nodiscard]] Nanos time_of_sync(const Call& call) const;
  /// The real path for one in /dev/shm. Each host has its own such folder, which this makes if it is missing.
  [[nodiscard]] std::string in_shared_memory(HostId host, std::string_view seen);
  /// As in Files.
  [[nodiscard]] std::string real_path(HostId host, std::string_view seen);
  /// Also translates a relative path that leads from the descriptor `folder` into the caller's own /tmp.
  [[nodiscard]] std::string real_path(const Call& call, int folder, std::string_view seen);

  const Options options;
  Paths paths;
  Inodes inodes;
  InputWatch inputs{options, paths, inodes};
  FileWatches watches;
  std::set<FileKey> named_later;   ///< as in Files
  std::uint64_t name_changes = 0;  ///< calls of named()

 private:
  /// The real path of a folder in Paths::shared_memory() in which every user can write. This makes it if it is missing.
  [[nodiscard]] std::string folder_in_memory(const std::string& name);

  Agenda& agenda_;
  std::uint64_t seed_ = options.seed;
  std::map<HostId, Disk> disks_;
  std::map<std::string, HostId> written_outside_;  ///< of the data folder, with the first writer
};

[[nodiscard]] inline Nanos wall_time(const Call& call) { return call.host().reading(CLOCK_REALTIME, call.now()); }

/// A path argument of a system call.
struct PathArgument {
  static constexpr int kNone = -1;
  int folder = kNone;  ///< the index of the descriptor at which a relative path starts
  int path = 0;        ///< the index of the path
};

enum class Links : std::uint8_t { follow, keep };

/// What a path or a descriptor of a program leads to.
struct Place {
  enum class Kind : std::uint8_t {
    real,
    level,      ///< a real folder that stands for /clio or an "up"
    process,    ///< a real entry of a process in /proc
    invented,   ///< a text or a folder that the simulator makes up
    simulated,  ///< a descriptor that exists only in the tracer
    hidden      ///< programs must not see it, or create it
  };
  Kind kind = Kind::real;
  std::string path;        ///< for the kernel, in the program
  bool rewritten = false;  ///< whether that differs from what the program said
  std::string outside;     ///< for the kernel, in the tracer
  int error = 0;           ///< of looking at it
  FileStatus status{};     ///< the real one, unless the place is invented or simulated
  std::string text;
  std::vector<std::string> names;  ///< in an invented folder, whose `path` is the one that programs see
  std::shared_ptr<Description> description;

  [[nodiscard]] static Place hidden() { return {.kind = Kind::hidden, .error = ENOENT}; }
  [[nodiscard]] static Place simulated(std::shared_ptr<Description> description);
  [[nodiscard]] static Place invented_folder(std::vector<std::string> names);
  /// Sets `error` and `status` by what is at `outside`.
  void look(Links links);
  [[nodiscard]] FoundFile file() const { return {outside, status}; }
};

/// Translates the path and looks at the file. An empty path is an error unless `flags` have AT_EMPTY_PATH.
[[nodiscard]] Place find_place(FileSystem& files, const Call& call, PathArgument argument, Links links, int flags = 0);
[[nodiscard]] Place place_of_descriptor(const Call& call, int descriptor);
/// The call's arguments, with the place's path.
[[nodiscard]] std::array<std::uint64_t, 6> arguments_for(Call& call, PathArgument argument, const Place& place);
/// Lets the kernel make the call for the place.
[[nodiscard]] Outcome forward_to(Call& call, PathArgument argument, const Place& place);
/// Null unless the descriptor exists only in the tracer.
[[nodiscard]] std::shared_ptr<Description> simulated_description(const Call& call, int descriptor);
/// The tracer's path for an entry of the program's /proc/self.
[[nodiscard]] std::string process_entry(const Call& call, std::string_view name);
/// The whole content of a real file; empty if it cannot be read.
[[nodiscard]] std::string content_of(const std::string& path);

/// True for the real /proc and /sys.
[[nodiscard]] bool is_kernel_device(dev_t device);

/// The text that programs read in place of a file of /proc, /sys or /etc (system_texts.cpp).
[[nodiscard]] std::optional<std::string> system_text(FileSystem& files, const Call& call, std::string_view path);
/// For a path below /proc that is no such text (process_place.cpp).
[[nodiscard]] Place place_in_proc(FileSystem& files, const Call& call, std::string_view path, Links links);

// core_texts.cpp
/// "0-2".
[[nodiscard]] std::string list_of_cores(std::size_t cores);
[[nodiscard]] std::string cpuinfo_text(std::size_t cores);
/// Any path but those of the cores is hidden.
[[nodiscard]] Place place_in_sys(const std::string& path, std::size_t cores);

// process_texts.cpp
/// A line of the real /proc/PID/maps.
struct Mapping {
  Address begin = 0, end = 0, offset = 0;
  ino_t inode = 0;
  std::string permissions, name;
};
[[nodiscard]] Mapping mapping_in(const std::string& line);
[[nodiscard]] std::vector<Mapping> mappings_of(const Thread& thread);
[[nodiscard]] std::optional<std::string> process_text(FileSystem& files, const Call& call, const Process& process, std::string_view entry);
/// /proc/net/tcp and the like.
[[nodiscard]] std::string sockets_text(FileSystem& files, const Call& call, int family, bool streams);

// listing.cpp
/// For an open folder. An invented one has a real descriptor too, of any folder.
[[nodiscard]] std::shared_ptr<Description> folder_description(const Place& place);
/// Null unless the descriptor is that of an invented folder.
[[nodiscard]] const std::string* path_of_invented_folder(const Call& call, int descriptor);

void add_open_calls(CallTable& table, FileSystem& files);
void add_status_calls(CallTable& table, FileSystem& files);
void add_name_calls(CallTable& table, FileSystem& files);
void add_listing_calls(CallTable& table, FileSystem& files);
void add_disk_calls(CallTable& table, FileSystem& files);
void add_aio_calls(CallTable& table, FileSystem& files);
void add_mapping_calls(CallTable& table, FileSystem& files);
void add_watch_calls(CallTable& table, FileSystem& files);

}  // namespace clio::tracer
