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
#include "src/simulator/tracer/files/lookup.hpp"
#include "src/simulator/tracer/files/outside_data.hpp"
#include "src/simulator/tracer/files/paths.hpp"
#include "src/simulator/tracer/image/shared_mounts.hpp"

namespace clio::tracer {

inline constexpr std::string_view kSharedMemoryFolder = "/dev/shm";

/// The state that the handlers of file system calls share.
///
/// In these comments, the "tracer's path" to a file is a path that the simulator's own process can open.
struct FileSystem {
  FileSystem(Agenda& agenda, Options given);
  ~FileSystem();
  FileSystem(const FileSystem&) = delete;
  FileSystem& operator=(const FileSystem&) = delete;

  /// Call this for every file that a program creates, because the kernel may have reused the inode number of a deleted file.
  void created(const FileStatus& status, Nanos wall);
  /// Call this whenever a program creates or removes a directory entry. `path` is the entry's absolute path.
  void named(const Call& call, const std::string& path);
  /// Call this whenever a program changes the content of a file. `path` is the tracer's path to the file.
  void modified(const Call& call, const FileKey& file, const std::string& path);
  /// Call this for every file that a program opens for writing, with the absolute path.
  void writes_to(const Call& call, const std::string& path);
  /// Call this before a program reads an existing file. Sets OutsideData::finding if a power failure has spared the file.
  void reads_back(const Call& call, const FileKey& file, const std::string& path, Links links = Links::follow);
  /// These implement the functions of Files with the same names.
  [[nodiscard]] std::string changed_outside() const;
  [[nodiscard]] std::string file_written_outside(HostId host) const;
  void reseed(std::uint64_t seed);
  [[nodiscard]] std::string folder_of(HostId host) const;
  [[nodiscard]] Disk& disk_of(HostId host);
  /// Returns the calling host's disk if disk faults can affect the file, or else null. `path` is the tracer's path to the file.
  [[nodiscard]] Disk* disk_with(const Call& call, const std::string& path);
  /// Returns the duration of a sync that the calling host begins now.
  [[nodiscard]] Nanos time_of_sync(const Call& call) const;
  /// Translates a path in /dev/shm to a real path. Each host has its own /dev/shm, which this function creates if necessary.
  [[nodiscard]] std::string in_shared_memory(HostId host, std::string_view seen);
  /// Translates a path used by a program on this host to the real path. A relative path is returned unchanged.
  [[nodiscard]] std::string real_path(HostId host, std::string_view seen);
  /// Like the overload above, but also translates a relative path that leads into /tmp, such as "../tmp/x", because each host may have its
  /// own /tmp. `folder` is the descriptor of the directory at which a relative path starts.
  [[nodiscard]] std::string real_path(const Call& call, int folder, std::string_view seen);
  /// Translates a real path that the kernel reports to the path that programs on this host see.
  [[nodiscard]] std::string seen_path(HostId host, std::string_view real);
  /// Returns null unless the host has an image.
  [[nodiscard]] Root* root_of(HostId host);
  /// Call this when a program opens a file for reading. `path` is the tracer's path to the file.
  void reads(HostId host, const std::string& path);
  /// Call this for every file that a program creates. If the host has an image, gives the file its usable_mode().
  void keep_usable(HostId host, const FoundFile& file);
  /// Returns the real path of a world-writable directory in Paths::shared_memory(), and creates the directory if necessary.
  [[nodiscard]] std::string folder_in_memory(const std::string& name);

  const Options options;
  Paths paths;
  Inodes inodes;
  InputWatch inputs{options, paths, inodes};
  FileWatches watches;
  SharedMounts shared_mounts;
  OutsideData outside_data;
  std::set<HostId> in_client_image;  ///< the hosts whose program runs in the image of kHostOfClientImage
  std::set<FileKey> named_later;     ///< the files that were opened with O_TMPFILE and later linked to a name
  std::uint64_t name_changes = 0;    ///< the number of directory entries created or removed so far

 private:
  void add_root(HostId host, const Container& container);

  Agenda& agenda_;
  std::uint64_t seed_ = options.seed;
  std::map<HostId, Disk> disks_;
  std::map<HostId, Root> roots_;
  std::map<std::string, HostId> written_outside_;  ///< paths written outside the data directory, with the first host that wrote each
};

[[nodiscard]] inline Nanos wall_time(const Call& call) { return call.host().reading(CLOCK_REALTIME, call.now()); }

/// Says which arguments of a system call specify a path.
struct PathArgument {
  static constexpr int kNone = -1;
  int folder = kNone;  ///< the index of the `dirfd` argument (the base directory of a relative path)
  int path = 0;        ///< the index of the path
};

/// The file or other object that a program's path or descriptor refers to.
struct Place {
  enum class Kind : std::uint8_t {
    real,
    level,      ///< a real ancestor of the working directory, which programs see as /clio, /clio/up and so on (paths.hpp)
    process,    ///< a real file or directory under /proc/PID
    invented,   ///< a file or directory that the simulator generates
    simulated,  ///< a descriptor that exists only in the tracer
    hidden      ///< a file that programs must neither see nor create
  };
  Kind kind = Kind::real;
  std::string path;        ///< the translated path, for a system call that runs in the program
  bool rewritten = false;  ///< whether `path` differs from the program's original argument
  std::string outside;     ///< the translated path, for a system call that runs in the tracer
  int error = 0;           ///< the errno from reading `status`, or 0
  FileStatus status{};     ///< the real status, unless the place is invented or simulated
  std::string text;
  std::vector<std::string> names;  ///< the entries of a generated directory; `path` is then left untranslated
  std::shared_ptr<Description> description;
  std::string seen = {};      ///< for a real file in an image: its path there, without links
  bool is_read_only = false;  ///< it is in a read-only mount

  [[nodiscard]] static Place hidden() { return {.kind = Kind::hidden, .error = ENOENT}; }
  [[nodiscard]] static Place simulated(std::shared_ptr<Description> description);
  [[nodiscard]] static Place invented_folder(std::vector<std::string> names);
  /// Calls stat(2) on the path in the field `outside`, and stores the result in `error` and `status`.
  void look(Links links);
  [[nodiscard]] FoundFile file() const { return {outside, status}; }
};

/// Translates the call's path argument to a real path, and reads the file's status. An empty path is an error unless `flags` includes
/// AT_EMPTY_PATH. On a host with an image, a path that cannot be resolved throws Failure, so that it never reaches the kernel.
[[nodiscard]] Place find_place(FileSystem& files, const Call& call, PathArgument argument, Links links, Use use, int flags = 0);
/// Resolves an absolute path if the simulator provides the file, as it does for /proc/stat and /etc/hosts.
[[nodiscard]] std::optional<Place> system_place(FileSystem& files, const Call& call, const std::string& given, Links links);
/// The JVM keeps counters in a file that is named after its process id, which all runs share. If that file is hidden, it uses memory.
[[nodiscard]] inline bool is_jvm_counters(std::string_view path) { return path.starts_with("/tmp/hsperfdata_"); }
[[nodiscard]] Place place_of_descriptor(const Call& call, int descriptor);
/// Returns the path by which a program reaches the file behind its own descriptor, which may also be AT_FDCWD.
[[nodiscard]] std::string link_to_descriptor(int descriptor);
/// Returns the call's arguments, with the path replaced by `place.path`.
[[nodiscard]] std::array<std::uint64_t, 6> arguments_for(Call& call, PathArgument argument, const Place& place);
/// Lets the real kernel execute the call on `place`.
[[nodiscard]] Outcome forward_to(Call& call, PathArgument argument, const Place& place);
/// Returns the description of a descriptor that exists only in the tracer, such as a socket. Returns null for a real file.
[[nodiscard]] std::shared_ptr<Description> simulated_description(const Call& call, int descriptor);
/// The tracer's path for an entry of the program's /proc/self.
[[nodiscard]] std::string process_entry(const Call& call, std::string_view name);
/// The absolute path of the name itself, whether or not something has it (name_calls.cpp).
[[nodiscard]] std::string absolute_name(std::string path);
/// The whole content of a real file; empty if it cannot be read.
[[nodiscard]] std::string content_of(const std::string& path);

/// True if `device` is the device number of the real /proc or /sys.
[[nodiscard]] bool is_kernel_device(dev_t device);

/// Returns the simulated content of a file in /proc, /sys or /etc (system_texts.cpp).
[[nodiscard]] std::optional<std::string> system_text(FileSystem& files, const Call& call, std::string_view path);
/// Resolves a path under /proc that system_text() does not provide (process_place.cpp).
[[nodiscard]] Place place_in_proc(FileSystem& files, const Call& call, std::string_view path, Links links);

// image/image_place.cpp. `folder` is the descriptor at which a relative path starts. Precondition: the calling host has an image.
[[nodiscard]] Root::Resolved resolve_in_image(FileSystem& files, const Call& call, int folder, const std::string& path, Links links,
                                              Use use);
[[nodiscard]] Place place_in_image(FileSystem& files, const Call& call, int folder, const std::string& path, Links links, Use use);
[[nodiscard]] bool is_open_in(const std::vector<Process*>& processes, const std::string& real);
/// A descriptor that was opened only for reading refers to the image's own file. These functions throw Error where that would change the
/// run. They accept any host. Call the first with the real path of a file that a program opens for writing.
void require_no_reader_of_original(FileSystem& files, const Call& call, const std::string& real);
void require_own_file_to_lock(FileSystem& files, const Call& call, int descriptor);

// core_texts.cpp
/// Returns the list of CPU cores as a range, such as "0-2".
[[nodiscard]] std::string list_of_cores(std::size_t cores);
[[nodiscard]] std::string cpuinfo_text(std::size_t cores);
/// Resolves a path under /sys. Everything except the files that describe the CPU cores is hidden from programs.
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
/// Returns the simulated content of /proc/net/tcp or a similar socket table.
[[nodiscard]] std::string sockets_text(FileSystem& files, const Call& call, int family, bool streams);

// listing.cpp
/// Creates the description of an open directory, which may be real or generated by the simulator. For a generated directory, the program's
/// real descriptor is only a placeholder that refers to an unrelated directory.
[[nodiscard]] std::shared_ptr<Description> folder_description(const Place& place);
/// Returns the path of the generated directory (Place::Kind::invented) that the descriptor refers to, or null for any other descriptor.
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
