// What Linux says about the memory of this process: proc(5) describes statm, and cgroups(7) the list of a process's cgroups. The cgroups
// are looked for where systemd and container runtimes mount them. Tested by tests/adapters/process_memory_test.cpp.
#include "adapters/process_memory.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <limits>
#include <string>

namespace clio {
namespace {

constexpr std::uint64_t kUnlimitedBytes = std::numeric_limits<std::size_t>::max();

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

std::uint64_t page_bytes() { return static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE)); }

std::uint64_t machine_or_cgroup_bytes() {
  const long pages = sysconf(_SC_PHYS_PAGES);
  const std::uint64_t machine = pages > 0 ? static_cast<std::uint64_t>(pages) * page_bytes() : kUnlimitedBytes;
  return std::min<std::uint64_t>(machine, cgroup_memory_limit("/").value_or(kUnlimitedBytes));
}

}  // namespace

std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root) {
  const std::filesystem::path mount = root / "sys/fs/cgroup";
  std::uint64_t lowest = kUnlimitedBytes;
  std::ifstream cgroups(root / "proc/self/cgroup");
  for (std::string id, controllers, path;
       std::getline(cgroups, id, ':') && std::getline(cgroups, controllers, ':') && std::getline(cgroups, path);) {
    if (controllers.empty()) {
      lowest = std::min(lowest, lowest_cgroup_limit(mount, path, "memory.max"));
    } else if (("," + controllers + ",").find(",memory,") != std::string::npos) {
      lowest = std::min(lowest, lowest_cgroup_limit(mount / "memory", path, "memory.limit_in_bytes"));
    }
  }
  if (lowest == kUnlimitedBytes) return std::nullopt;
  return static_cast<std::size_t>(lowest);
}

MemoryUse process_memory() {
  static const std::uint64_t kInstalled = machine_or_cgroup_bytes();
  std::uint64_t available = kInstalled;
  for (const auto resource : {RLIMIT_AS, RLIMIT_DATA}) {
    rlimit limit{};
    if (getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) available = std::min<std::uint64_t>(available, limit.rlim_cur);
  }
  std::uint64_t size = 0, resident = 0, of_files = 0;
  std::ifstream("/proc/self/statm") >> size >> resident >> of_files;
  return {.used = static_cast<std::size_t>((resident - std::min(resident, of_files)) * page_bytes()),
          .ceiling = static_cast<std::size_t>(available / 4 * 3)};
}

}  // namespace clio
