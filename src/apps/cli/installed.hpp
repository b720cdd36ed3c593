#pragma once

#include <filesystem>
#include <system_error>

#include "checker/platform/platform.hpp"

namespace clio {

/// Returns this installation's share/clio directory, which is usually ../share/clio relative to the program's directory. After `uv pip
/// install --link-mode symlink`, the program is in the unpacked wheel's scripts directory, and the files are in ../data/share/clio.
[[nodiscard]] inline std::filesystem::path installed_share_folder() {
  const std::filesystem::path folder = platform::own_program().parent_path(), in_wheel = folder.parent_path() / "data/share/clio";
  std::error_code unknown;
  return folder.filename() == "scripts" && std::filesystem::is_directory(in_wheel, unknown) ? in_wheel
                                                                                            : folder.parent_path() / "share/clio";
}

}  // namespace clio
