#pragma once

#include <signal.h>  // NOLINT(modernize-deprecated-headers): sigset_t is POSIX, not C++
#include <sys/stat.h>
#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <vector>

/// All operating system features that Clio uses beyond POSIX. linux.cpp and posix.cpp each implement the whole interface, and the CMake
/// option CLIO_PLATFORM selects one. The checker itself uses only give_back_memory(); the rest is here because every other component links
/// the checker.
///
/// Verdicts do not depend on the platform. In the comments below, "POSIX:" describes how posix.cpp differs.
namespace clio::platform {

/// True if Clio was built with linux.cpp. A build with posix.cpp returns false, even when it runs on Linux.
[[nodiscard]] bool is_linux();

// The program

/// main() calls this with argv[0] before the working directory changes.
void set_program_name(const char* name);
/// Returns the absolute path of the running program, or an empty path if it is unknown. Bundled files are located relative to it. Linux
/// reads the path from /proc. If /proc is missing or points to the dynamic loader, argv[0] is used instead. POSIX: always uses argv[0].
[[nodiscard]] std::filesystem::path own_program();

struct SharedLibrary {
  std::filesystem::path file;  ///< the name under which the loader has found it
  bool is_loader = false;
};
/// Lists the shared libraries of the running program, including the dynamic loader. POSIX: returns none.
[[nodiscard]] std::vector<SharedLibrary> own_libraries();

// Memory

/// Makes the allocator return its free memory to the system. Without this call, a search that reaches its limit leaves a fragmented heap
/// behind, and the next search's memory comes on top of it. Takes up to a few milliseconds. POSIX: does nothing.
void give_back_memory();
/// Makes the allocator return every large block to the system as soon as it is freed. Otherwise the tables that a search has outgrown stay
/// resident, which increases memory use by as much as 50%. The setting affects the whole process, so library code must not call this
/// function. POSIX: does nothing.
void give_back_large_blocks_at_once();

/// Returns a private, writable, zero-filled mapping, or null with errno set. Linux reserves no swap space for it.
[[nodiscard]] void* map_zeros(std::size_t bytes);
/// Maps a file's first bytes over the start of a mapping from map_zeros(). Writes do not reach the file.
[[nodiscard]] bool map_file_over(void* region, std::size_t bytes, int file);
/// Requests large pages for this range. `begin` must be page-aligned. POSIX: does nothing.
void prefer_large_pages(void* begin, std::size_t bytes);
/// Lets the system reclaim the whole pages in this range. Their contents stay readable. POSIX: does nothing.
void page_out(const void* begin, std::size_t bytes);

struct Resident {
  std::uint64_t bytes = 0;
  std::uint64_t bytes_of_files = 0;  ///< the part that is backed by files
};
/// The resident memory of this process, or zero if it is unknown. POSIX: unknown.
[[nodiscard]] Resident resident_memory();
/// The machine's memory in bytes.
[[nodiscard]] std::optional<std::uint64_t> machine_memory();
/// The lowest memory limit of the process's cgroups and their parents, in bytes. `root` is the directory that contains `proc` and `sys`.
/// POSIX: nullopt.
[[nodiscard]] std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root);

// Files

/// These two functions return st_mtim (last write) and st_ctim (last change of contents or status). macOS has different names for these
/// members.
[[nodiscard]] timespec modification_time(const struct stat& status);
[[nodiscard]] timespec change_time(const struct stat& status);

/// Creates an unnamed file in `folder`, open for reading and writing. Returns -1 if the file system cannot do that. POSIX: always -1.
[[nodiscard]] int open_unnamed_file(const std::filesystem::path& folder);
/// Gives a name to a file from open_unnamed_file(). Returns false if `file` is instead an ordinary file that has been unlinked.
[[nodiscard]] bool link_unnamed_file(int file, const std::filesystem::path& name);
/// The directory that lists this process's open descriptors.
[[nodiscard]] const char* descriptor_folder();
/// Increases a pipe's capacity, so that its writer blocks less often. POSIX: does nothing.
void enlarge_pipe(int pipe);

// Child processes. The functions below are safe to call between fork() and exec().

/// These wrap pipe() and socket(), and make the new descriptors close-on-exec. POSIX: sets that flag in a second system call.
[[nodiscard]] int open_pipe(int (&ends)[2]);
[[nodiscard]] int open_socket(int family, int type);
/// Closes all descriptors but the three standard ones.
void close_other_descriptors();

/// Arranges for this process to receive signal `number` when its parent dies. POSIX: does nothing.
void signal_when_parent_dies(int number);
/// Makes this process the parent of any descendant whose own parent dies. POSIX: does nothing.
void adopt_orphans();
/// Kills the remaining children of this process, and the orphans that they leave, until there are none. POSIX: does nothing.
void kill_children();
/// Waits until one of the signals in `blocked` arrives, but may also return without a signal. Returns true if the signal is SIGTERM, or if
/// `parent` has died.
/// Precondition: signal_when_parent_dies(SIGTERM) was called. POSIX: polls instead of waiting.
[[nodiscard]] bool wait_until_told_to_end(const sigset_t& blocked, pid_t parent);

/// Returns the monotonic clock in seconds, for signal handlers. On Linux it bypasses the C library, because the library reads the CPU's
/// time stamp counter, which traps while the simulator is running a step.
[[nodiscard]] std::int64_t monotonic_seconds();

}  // namespace clio::platform
