#pragma once

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <string>
#include <system_error>

// Plain POSIX that both platforms use.
namespace clio::platform {

/// The file that a shell starts for this command name, with symbolic links resolved. Empty if there is none.
[[nodiscard]] inline std::filesystem::path program_named(const std::string& name) {
  std::error_code unknown;
  if (name.find('/') != std::string::npos) return std::filesystem::canonical(name, unknown);
  const char* const path = std::getenv("PATH");  // NOLINT(concurrency-mt-unsafe): nothing sets it
  if (path == nullptr) return {};
  std::istringstream folders(std::string(path) + ":");
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::filesystem::path file = std::filesystem::path(folder) / name;  // an empty entry is the working folder
    if (std::filesystem::is_regular_file(file, unknown) && ::access(file.c_str(), X_OK) == 0)
      return std::filesystem::canonical(file, unknown);
  }
  return {};
}

/// The limit on descriptors can be a billion, so this stops far beyond the last open one. Descriptors get the lowest free number.
inline void close_other_descriptors_one_by_one() {
  constexpr int kGap = 4096;
  for (int descriptor = 3, last_open = 2; descriptor <= last_open + kGap; ++descriptor) {
    if (::close(descriptor) == 0) last_open = descriptor;
  }
}

}  // namespace clio::platform
