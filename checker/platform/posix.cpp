// The platform everywhere else, browsers included. It keeps to POSIX.1-2008, with two additions that macOS and the BSDs have too:
// MAP_ANON and _SC_PHYS_PAGES.
//
// Tested on Linux by tests/platform/.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ctime>

#include "checker/platform/fallbacks.hpp"
#include "checker/platform/platform.hpp"

namespace clio::platform {
namespace {

std::filesystem::path& program_file() {
  static std::filesystem::path file;
  return file;
}

}  // namespace

bool is_linux() { return false; }

void set_program_name(const char* name) {
  if (name != nullptr) program_file() = program_named(name);
}

std::filesystem::path own_program() { return program_file(); }
std::vector<SharedLibrary> own_libraries() { return {}; }

void give_back_memory() {}
void give_back_large_blocks_at_once() {}

void* map_zeros(std::size_t bytes) {
  void* const region = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON, -1, 0);
  return region == MAP_FAILED ? nullptr : region;
}

bool map_file_over(void* region, std::size_t bytes, int file) {
  return ::mmap(region, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED, file, 0) != MAP_FAILED;
}

void prefer_large_pages(void* /*begin*/, std::size_t /*bytes*/) {}
void page_out(const void* /*begin*/, std::size_t /*bytes*/) {}

Resident resident_memory() { return {}; }

std::optional<std::uint64_t> machine_memory() {
  const long pages = ::sysconf(_SC_PHYS_PAGES);
  if (pages <= 0) return std::nullopt;
  return static_cast<std::uint64_t>(pages) * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& /*root*/) { return std::nullopt; }

#ifdef __APPLE__
timespec modification_time(const struct stat& status) { return status.st_mtimespec; }
timespec change_time(const struct stat& status) { return status.st_ctimespec; }
#else
timespec modification_time(const struct stat& status) { return status.st_mtim; }
timespec change_time(const struct stat& status) { return status.st_ctim; }
#endif

int open_unnamed_file(const std::filesystem::path& /*folder*/) { return -1; }
bool link_unnamed_file(int /*file*/, const std::filesystem::path& /*name*/) { return false; }

const char* descriptor_folder() { return "/dev/fd"; }

void enlarge_pipe(int /*pipe*/) {}

int open_pipe(int (&ends)[2]) {
  if (::pipe(ends) != 0) return -1;
  for (const int end : ends) (void)::fcntl(end, F_SETFD, FD_CLOEXEC);
  return 0;
}

int open_socket(int family, int type) {
  const int socket = ::socket(family, type, 0);
  if (socket >= 0) (void)::fcntl(socket, F_SETFD, FD_CLOEXEC);
  return socket;
}

void close_other_descriptors() { close_other_descriptors_one_by_one(); }

void signal_when_parent_dies(int /*number*/) {}
void adopt_orphans() {}
void kill_children() {}

// sigwait() would miss the parent's death. It could also miss SIGCHLD, which a system may discard even while it is blocked.
bool wait_until_told_to_end(const sigset_t& /*blocked*/, pid_t parent) {
  const timespec pause{.tv_sec = 0, .tv_nsec = 5'000'000};
  (void)::nanosleep(&pause, nullptr);
  sigset_t pending;
  return ::getppid() != parent || (::sigpending(&pending) == 0 && sigismember(&pending, SIGTERM) == 1);
}

std::int64_t monotonic_seconds() {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec;
}

}  // namespace clio::platform
