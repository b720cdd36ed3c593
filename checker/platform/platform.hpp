#pragma once

#include <signal.h>  // NOLINT(modernize-deprecated-headers): sigset_t is POSIX, not C++
#include <sys/stat.h>
#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>

/// Everything that Clio asks of the system beyond POSIX. linux.cpp and posix.cpp each define all of it, and the CMake option
/// CLIO_PLATFORM chooses one. The checker itself uses only give_back_memory(). The rest is here because every other part links the checker.
///
/// No verdict depends on the choice. Each comment ends with what posix.cpp does instead.
namespace clio::platform {

/// False in posix.cpp, on Linux too.
[[nodiscard]] bool is_linux();

// The program

/// main() passes argv[0] before the working folder changes.
void set_program_name(const char* name);
/// The absolute path of the running program, or empty if it is unknown. Files that come with the program are found relative to it.
/// Linux names the file in /proc. If /proc is missing or names the dynamic loader, and on POSIX, argv[0] is used.
[[nodiscard]] std::filesystem::path own_program();

// Memory

/// Returns freed memory that the allocator has kept to the system. A search that ends at its limit leaves a fragmented heap, and the next
/// one would add its own. Takes up to milliseconds. POSIX: nothing.
void give_back_memory();
/// From now on the allocator returns every large block to the system when it is freed. Otherwise the tables that a search has outgrown
/// stay resident, which adds up to half to its memory. It affects the whole process, so only a program may call it. POSIX: nothing.
void give_back_large_blocks_at_once();

/// A private, writable mapping of zeros, or null with errno. Linux reserves no swap space for it.
[[nodiscard]] void* map_zeros(std::size_t bytes);
/// Replaces the beginning of such a mapping with a file's first bytes. Writes do not reach the file.
[[nodiscard]] bool map_file_over(void* region, std::size_t bytes, int file);
/// Asks for large pages. `begin` is the start of a page. POSIX: nothing.
void prefer_large_pages(void* begin, std::size_t bytes);
/// Lets the system reclaim the whole pages in this range. Their contents stay readable. POSIX: nothing.
void page_out(const void* begin, std::size_t bytes);

struct Resident {
  std::uint64_t bytes = 0;
  std::uint64_t bytes_of_files = 0;  ///< the part that files back
};
/// The resident memory of this process, or zero if it is unknown. POSIX: unknown.
[[nodiscard]] Resident resident_memory();
/// The machine's memory in bytes.
[[nodiscard]] std::optional<std::uint64_t> machine_memory();
/// The lowest memory limit of the process's cgroups and their parents, in bytes. `root` holds `proc` and `sys`. POSIX: none.
[[nodiscard]] std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root);

// Files

/// When the contents were last written, and when contents or status last changed. macOS has its own names for these members.
[[nodiscard]] timespec modification_time(const struct stat& status);
[[nodiscard]] timespec change_time(const struct stat& status);

/// Opens a new file without a name in `folder` for reading and writing. -1 if the file system cannot do that. POSIX: always -1.
[[nodiscard]] int open_unnamed_file(const std::filesystem::path& folder);
/// Gives such a file a name. False for any other file whose name is gone.
[[nodiscard]] bool link_unnamed_file(int file, const std::filesystem::path& name);
/// The folder whose entries are this process's open descriptors.
[[nodiscard]] const char* descriptor_folder();
/// Lets a pipe hold more, so that its writer waits less often. POSIX: nothing.
void enlarge_pipe(int pipe);

// Child processes. These are safe between fork() and exec().

/// As pipe() and socket(), but exec() closes the descriptors. POSIX needs a second call for that.
[[nodiscard]] int open_pipe(int (&ends)[2]);
[[nodiscard]] int open_socket(int family, int type);
/// Closes all descriptors but the three standard ones.
void close_other_descriptors();

/// This process gets the signal when its parent dies. POSIX: nothing.
void signal_when_parent_dies(int number);
/// Descendants become children of this process when their parents die. POSIX: nothing.
void adopt_orphans();
/// Kills the remaining children of this process, and the orphans that they leave, until there are none. POSIX: nothing.
void kill_children();
/// Waits for one of the `blocked` signals, and may return earlier. True if it is SIGTERM, or if `parent` has died.
/// Precondition: signal_when_parent_dies(SIGTERM) was called. POSIX polls.
[[nodiscard]] bool wait_until_told_to_end(const sigset_t& blocked, pid_t parent);

/// Seconds on the monotonic clock, for signal handlers. Linux asks the kernel: its C library reads the time stamp counter, which faults
/// during a step of the simulator.
[[nodiscard]] std::int64_t monotonic_seconds();

}  // namespace clio::platform
