#pragma once

#include <filesystem>
#include <system_error>

namespace clio {

/// The file of the running program, with symbolic links resolved. Files that come with the program are found relative to it.
/// Empty if /proc is not mounted.
[[nodiscard]] inline std::filesystem::path own_program() {
  std::error_code unknown;
  return std::filesystem::read_symlink("/proc/self/exe", unknown);
}

}  // namespace clio
