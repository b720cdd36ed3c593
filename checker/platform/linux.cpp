// The platform on Linux. proc(5) describes statm, and cgroups(7) the list of a process's cgroups. The cgroups are looked for where systemd
// and container runtimes mount them.
//
// Tested by tests/platform/ and tests/adapters/process_memory_test.cpp.
#include <fcntl.h>
#include <link.h>
#include <malloc.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <limits>
#include <string>

#include "checker/platform/fallbacks.hpp"
#include "checker/platform/platform.hpp"

namespace clio::platform {
namespace {

constexpr std::uint64_t kUnlimitedBytes = std::numeric_limits<std::size_t>::max();

std::uint64_t page_bytes() { return static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE)); }

/// The lowest number in the files called `name`, from the cgroup up to the mount. A container often sees its own cgroup as the mount, so
/// folders may be missing. Version 2 writes "max" for no limit.
std::uint64_t lowest_cgroup_limit(const std::filesystem::path& mount, const std::filesystem::path& cgroup, const char* name) {
  std::uint64_t lowest = kUnlimitedBytes;
  for (std::filesystem::path below = cgroup.relative_path();; below = below.parent_path()) {
    std::ifstream file(mount / below / name);
    if (std::uint64_t bytes = 0; file >> bytes) lowest = std::min(lowest, bytes);
    if (below.empty()) return lowest;
  }
}

}  // namespace

bool is_linux() { return true; }

void set_program_name(const char* /*name*/) {}  // the C library keeps it

std::vector<SharedLibrary> own_libraries() {
  std::vector<SharedLibrary> libraries;
  for (const link_map* library = _r_debug.r_map; library != nullptr; library = library->l_next) {
    const std::filesystem::path file = library->l_name;
    if (file.has_parent_path()) libraries.push_back({file, library->l_addr == _r_debug.r_ldbase});
  }
  return libraries;
}

std::filesystem::path own_program() {
  std::error_code unknown;
  std::filesystem::path file = std::filesystem::read_symlink("/proc/self/exe", unknown);
  if (!file.empty() && !file.filename().string().starts_with("ld-linux")) return file;
  // The launcher of Clio's packages passes an absolute name. It may be a link, whose name tells the launcher what to start.
  file = program_invocation_name;
  return file.is_absolute() ? file : program_named(file.string());
}

void give_back_memory() {
#ifdef __GLIBC__
  ::malloc_trim(0);
#endif
}

void give_back_large_blocks_at_once() {
#ifdef __GLIBC__
  ::mallopt(M_MMAP_THRESHOLD, 1 << 20);  // by itself glibc raises it to 32 MiB
#endif
}

void* map_zeros(std::size_t bytes) {
  void* const region = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  return region == MAP_FAILED ? nullptr : region;
}

bool map_file_over(void* region, std::size_t bytes, int file) {
  return ::mmap(region, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED | MAP_NORESERVE, file, 0) != MAP_FAILED;
}

void prefer_large_pages(void* begin, std::size_t bytes) { (void)::madvise(begin, bytes, MADV_HUGEPAGE); }

void page_out([[maybe_unused]] const void* begin, [[maybe_unused]] std::size_t bytes) {
#ifdef MADV_PAGEOUT  // since glibc 2.31
  const std::uintptr_t page = page_bytes(), address = reinterpret_cast<std::uintptr_t>(begin);
  const std::uintptr_t first = (address + page - 1) / page * page, end = (address + bytes) / page * page;
  if (first < end) (void)::madvise(reinterpret_cast<void*>(first), end - first, MADV_PAGEOUT);  // NOLINT(*-int-to-ptr): an address
#endif
}

Resident resident_memory() {
  std::uint64_t size = 0, resident = 0, of_files = 0;
  std::ifstream("/proc/self/statm") >> size >> resident >> of_files;
  return {.bytes = resident * page_bytes(), .bytes_of_files = std::min(resident, of_files) * page_bytes()};
}

std::optional<std::uint64_t> machine_memory() {
  const long pages = ::sysconf(_SC_PHYS_PAGES);
  return pages > 0 ? std::optional(static_cast<std::uint64_t>(pages) * page_bytes()) : std::nullopt;
}

std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root) {
  const std::filesystem::path mount = root / "sys/fs/cgroup";
  std::uint64_t lowest = kUnlimitedBytes;
  std::ifstream cgroups(root / "proc/self/cgroup");
  for (std::string id, controllers, path;
       std::getline(cgroups, id, ':') && std::getline(cgroups, controllers, ':') && std::getline(cgroups, path);) {
    if (controllers.empty()) {
      lowest = std::min(lowest, lowest_cgroup_limit(mount, path, "memory.max"));
    } else if (("," + controllers + ",").contains(",memory,")) {
      lowest = std::min(lowest, lowest_cgroup_limit(mount / "memory", path, "memory.limit_in_bytes"));
    }
  }
  if (lowest == kUnlimitedBytes) return std::nullopt;
  return static_cast<std::size_t>(lowest);
}

timespec modification_time(const struct stat& status) { return status.st_mtim; }
timespec change_time(const struct stat& status) { return status.st_ctim; }

int open_unnamed_file(const std::filesystem::path& folder) { return ::open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0666); }

bool link_unnamed_file(int file, const std::filesystem::path& name) {
  const std::string link = std::string(descriptor_folder()) + "/" + std::to_string(file);
  return ::linkat(AT_FDCWD, link.c_str(), AT_FDCWD, name.c_str(), AT_SYMLINK_FOLLOW) == 0;
}

const char* descriptor_folder() { return "/proc/self/fd"; }

void enlarge_pipe(int pipe) { (void)::fcntl(pipe, F_SETPIPE_SZ, 1 << 20); }  // the most that every user gets

int open_pipe(int (&ends)[2]) { return ::pipe2(ends, O_CLOEXEC); }
int open_socket(int family, int type) { return ::socket(family, type | SOCK_CLOEXEC, 0); }

void close_other_descriptors() {
#ifdef SYS_close_range
  if (::syscall(SYS_close_range, 3, ~0U, 0) == 0) return;
#endif
  close_other_descriptors_one_by_one();  // before Linux 5.9
}

void signal_when_parent_dies(int number) { ::prctl(PR_SET_PDEATHSIG, number); }

void adopt_orphans() { ::prctl(PR_SET_CHILD_SUBREAPER, 1); }

void kill_children() {
  for (;;) {
    while (::waitpid(-1, nullptr, WNOHANG) > 0) {
    }
    const int file = ::open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC);
    if (file < 0) return;
    char text[4096];
    const ssize_t size = ::read(file, text, sizeof text);
    ::close(file);
    if (size <= 0) return;
    pid_t pid = 0;
    for (ssize_t i = 0; i < size; ++i) {
      if (text[i] >= '0' && text[i] <= '9') {
        pid = pid * 10 + (text[i] - '0');
      } else if (pid > 0) {
        ::kill(pid, SIGKILL);
        pid = 0;
      }
    }
    if (::waitpid(-1, nullptr, 0) < 0 && errno == ECHILD) return;
  }
}

bool wait_until_told_to_end(const sigset_t& blocked, pid_t /*parent*/) { return ::sigwaitinfo(&blocked, nullptr) == SIGTERM; }

std::int64_t monotonic_seconds() {
  timespec now{};
  ::syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &now);
  return now.tv_sec;
}

}  // namespace clio::platform
