#pragma once

#include <sys/stat.h>

#include <string>
#include <string_view>
#include <vector>

namespace clio::tracer {

/// A file or directory that covers the image's content at `target`. Programs that change it change only their host's private copy.
struct Mount {
  std::string source;  ///< a real path; if empty, the mount is a volume, which begins with the image's content at `target`
  std::string target;
};

/// Gives a host an image as its root directory (docs/compose.md). The host's data directory becomes the image's writable layer, so the
/// caller must call Machines::adopt_files() before the host's first program starts.
struct Container {
  std::string image_name, image_id;  ///< recorded in Options::inputs
  std::string image;                 ///< the real directory with the image's files, which no program can change
  std::string programs;              ///< a real directory in which the simulator caches its copies of executables
  std::vector<Mount> mounts = {};
  std::vector<std::string> folders = {};  ///< directories to create in the writable layer
  /// Directories below kDataFolder that programs can write directly, as they can on other hosts.
  std::vector<std::string> shared = {};
  /// The node's name, and a hash of its command and environment. Both are recorded in Options::inputs.
  std::string node_name = {}, settings_hash = {};
  std::string hostname = {};              ///< what gethostname(2) reports, instead of the host's entry in Options::host_names
  std::vector<std::string> aliases = {};  ///< further names that resolve to the host
  bool uses_landlock = true;              ///< tests disable this second barrier, so that it cannot hide a fault in the first
};

/// How a Command starts on a host that has a Container.
struct ContainerCommand {
  std::vector<std::string> arguments;  ///< the first names the program, which is looked up in the command's PATH
  std::string user = {};               ///< USER or USER:GROUP, as names or numbers; empty means root
  std::string directory = {};          ///< the working directory, which is created if it is missing; empty means /
};

/// Returns the permissions that a file in an image really gets. Its owner can always use it, so that a run does not depend on whether Clio
/// runs as root.
[[nodiscard]] constexpr mode_t usable_mode(mode_t mode) {
  const bool is_executable = S_ISDIR(mode) || (mode & (S_IXGRP | S_IXOTH)) != 0;
  return (mode & (S_IRWXU | S_IRWXG | S_IRWXO | S_ISVTX)) | S_IRUSR | S_IWUSR | (is_executable ? S_IXUSR : 0);
}

/// In a host's writable layer, a symbolic link whose target has this prefix stands for an unchanged file of the image or of a mount.
inline constexpr std::string_view kMarkerPrefix = "/.clio-lower";

}  // namespace clio::tracer
