#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>

#include "checker/limits.hpp"

namespace clio {

/// Measures this process's memory use. It is meant as the callback for set_memory_gauge(). MemoryUse::used is the resident memory that is
/// not backed by a file. MemoryUse::ceiling is 75% of the smallest of these: physical memory, the cgroup limits, RLIMIT_AS and RLIMIT_DATA.
/// If /proc is not available, the usage is 0, so the memory limit never stops a check.
[[nodiscard]] MemoryUse process_memory();

/// Returns the lowest memory limit of the process's cgroups (v1 or v2) and their parents, in bytes. `root` is the directory that contains
/// `proc` and `sys`, normally "/".
[[nodiscard]] std::optional<std::size_t> cgroup_memory_limit(const std::filesystem::path& root);

}  // namespace clio
