#pragma once

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <string>
#include <system_error>

// Portable POSIX helpers that both linux.cpp and posix.cpp use.
namespace clio::platform {

/// Returns the file that a shell would run for this command name, with symbolic links resolved, or an empty path if there is none.
[[nodiscard]] inline std::filesystem::path program_named(const std::string& name) {
  std::error_code unknown;
  if (name.contains('/')) return std::filesystem::canonical(name, unknown);
  const char* const path = std::getenv("PATH");  // NOLINT(concurrency-mt-unsafe): nothing sets it
  if (path == nullptr) return {};
  std::istringstream folders(std::string(path) + ":");
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::filesystem::path file = std::filesystem::path(folder) / name;  // an empty entry is the working directory
    if (std::filesystem::is_regular_file(file, unknown) && ::access(file.c_str(), X_OK) == 0)
      return std::filesystem::canonical(file, unknown);
  }
  return {};
}

/// Closes descriptors from 3 upwards. The descriptor limit can be a billion, so the loop stops after a long run of unused numbers. This
/// works because a new descriptor always gets the lowest free number.
inline void close_other_descriptors_one_by_one() {
  constexpr int kGap = 4096;
  for (int descriptor = 3, last_open = 2; descriptor <= last_open + kGap; ++descriptor) {
    if (::close(descriptor) == 0) last_open = descriptor;
  }
}

}  // namespace clio::platform
