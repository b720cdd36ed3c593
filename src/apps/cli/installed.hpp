#pragma once

#include <filesystem>
#include <system_error>

#include "checker/platform/platform.hpp"

namespace clio {

/// The folder share/clio of this installation. `uv pip install --link-mode symlink` leaves the program in the unpacked wheel, whose
/// folders are scripts and data/share.
[[nodiscard]] inline std::filesystem::path installed_share_folder() {
  const std::filesystem::path folder = platform::own_program().parent_path(), in_wheel = folder.parent_path() / "data/share/clio";
  std::error_code unknown;
  return folder.filename() == "scripts" && std::filesystem::is_directory(in_wheel, unknown) ? in_wheel
                                                                                            : folder.parent_path() / "share/clio";
}

}  // namespace clio
