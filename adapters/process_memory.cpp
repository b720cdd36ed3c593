// Tested by tests/adapters/process_memory_test.cpp.
#include "adapters/process_memory.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <cstdint>
#include <limits>

#include "checker/platform/platform.hpp"

namespace clio {

std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root) { return platform::cgroup_memory_limit(root); }

MemoryUse process_memory() {
  constexpr std::size_t kUnlimitedBytes = std::numeric_limits<std::size_t>::max();
  static const std::uint64_t kInstalled =
      std::min<std::uint64_t>(platform::machine_memory().value_or(kUnlimitedBytes), cgroup_memory_limit("/").value_or(kUnlimitedBytes));
  std::uint64_t available = kInstalled;
  for (const auto resource : {RLIMIT_AS, RLIMIT_DATA}) {
    rlimit limit{};
    if (getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) available = std::min<std::uint64_t>(available, limit.rlim_cur);
  }
  const platform::Resident resident = platform::resident_memory();
  return {.used = static_cast<std::size_t>(resident.bytes - resident.bytes_of_files),
          .ceiling = static_cast<std::size_t>(available / 4 * 3)};
}

}  // namespace clio
