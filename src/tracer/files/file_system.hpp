#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "src/tracer/call.hpp"
#include "src/tracer/files/disk.hpp"
#include "src/tracer/files/inodes.hpp"
#include "src/tracer/files/paths.hpp"

namespace clio::tracer {

inline constexpr std::string_view kSharedMemoryFolder = "/dev/shm";

/// What the handlers of this folder share.
struct FileSystem {
  explicit FileSystem(Options given);
  ~FileSystem();
  FileSystem(const FileSystem&) = delete;
  FileSystem& operator=(const FileSystem&) = delete;

  /// Call it for every file that a program creates: the kernel may have given it the key of a deleted one.
  void created(const Call& call, const FileStatus& status);
  /// Whether a power failure can undo changes of the file that the tracer finds at this path.
  [[nodiscard]] bool tracks(const std::string& path) const;
  /// The real path for one in /dev/shm. Each host has its own such folder, which this makes if it is missing.
  [[nodiscard]] std::string in_shared_memory(HostId host, std::string_view seen) const;

  const Options options;
  Paths paths;
  Inodes inodes;
  Disk disk;
};

[[nodiscard]] inline Nanos wall_time(const Call& call) { return call.host().reading(CLOCK_REALTIME, call.now()); }

/// A path argument of a system call.
struct PathArgument {
  static constexpr int kNone = -1;
  int folder = kNone;  ///< the index of the descriptor at which a relative path starts
  int path = 0;        ///< the index of the path
};

/// What a path or a descriptor of a program leads to.
struct Place {
  enum class Kind : std::uint8_t {
    real,
    level,      ///< a real folder that stands for /clio or an "up"
    process,    ///< a real entry of /proc/self
    invented,   ///< a fixed text, or a folder above one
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
  std::shared_ptr<Description> description;
};

enum class Links : std::uint8_t { follow, keep };

/// Translates the path and looks at the file. An empty path is an error unless `flags` have AT_EMPTY_PATH.
[[nodiscard]] Place find_place(const FileSystem& files, const Call& call, PathArgument argument, Links links, int flags = 0);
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

/// The text that programs read in place of a file of /proc, /sys or /etc (system_texts.cpp).
[[nodiscard]] std::optional<std::string> system_text(const FileSystem& files, const Call& call, std::string_view path);

/// For an open folder (listing.cpp).
[[nodiscard]] std::shared_ptr<Description> folder_description();
/// For a file that is open for writing, if it is tracked or its writes are synchronous (disk_calls.cpp).
[[nodiscard]] std::shared_ptr<Description> written_file_description(FileSystem& files, bool tracked, bool synchronous);
[[nodiscard]] bool is_tracked_descriptor(const Call& call, int descriptor);

void add_open_calls(CallTable& table, FileSystem& files);
void add_status_calls(CallTable& table, FileSystem& files);
void add_name_calls(CallTable& table, FileSystem& files);
void add_listing_calls(CallTable& table, FileSystem& files);
void add_disk_calls(CallTable& table, FileSystem& files);
void add_mapping_calls(CallTable& table, FileSystem& files);

}  // namespace clio::tracer
