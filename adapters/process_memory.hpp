#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>

#include "checker/limits.hpp"

namespace clio {

/// The gauge for set_memory_gauge(). The process uses its resident memory that no file backs. Its ceiling is three quarters of the least
/// of the machine's memory, the limits of its cgroups, RLIMIT_AS and RLIMIT_DATA. Without /proc the use is 0, and no decision is stopped.
[[nodiscard]] MemoryUse process_memory();

/// The lowest memory limit of the process's cgroups and their parents, in bytes, under version 1 or 2. `root` holds `proc` and `sys`.
[[nodiscard]] std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root);

}  // namespace clio
