#pragma once

#include <sys/stat.h>

#include <csignal>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace clio::tracer {

/// A file or directory that covers the image's content at `target`. Programs that change it change only their host's private copy.
struct Mount {
  enum class Type : std::uint8_t {
    copy,   ///< it begins as a copy of `source`, or without one, of the image's content at `target`
    empty,  ///< it begins empty
    tmpfs   ///< it is not on the host's disk, and Machines::empty_shared_memory() empties it
  };
  std::string source;  ///< a real path, or empty for a volume
  std::string target;
  Type type = Type::copy;
  bool is_read_only = false;
};

/// Where a host is in the network.
struct Attachment {
  std::vector<std::uint32_t> addresses = {};  ///< IPv4, in native byte order; if empty, the simulator chooses one
  /// Two hosts reach each other only if they share a network. A host without networks reaches all hosts.
  std::set<std::string> networks = {};
  std::vector<std::pair<std::string, std::string>> extra_hosts = {};  ///< names and addresses for the host's own /etc/hosts
};

/// Gives a host an image as its root directory (docs/compose.md). The host's data directory becomes the image's writable layer, so the
/// caller must call Machines::adopt_files() before the host's first program starts.
struct Container {
  std::string image_name, image_id;  ///< recorded in Options::inputs
  std::string image;                 ///< the real directory with the image's files, which no program can change
  std::string programs;              ///< a real directory in which the simulator caches its copies of executables
  std::vector<Mount> mounts = {};
  bool is_read_only = false;  ///< applies to everything outside the mounts and /dev
  Attachment attachment = {};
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
  int stop_signal = SIGTERM;
};

/// The key in Options::containers of an image for the clients. A host without a Container uses it for a ContainerCommand.
inline constexpr std::uint32_t kHostOfClientImage = UINT32_MAX;

/// Returns the permissions that a file in an image really gets. Its owner can always use it, so that a run does not depend on whether Clio
/// runs as root.
[[nodiscard]] constexpr mode_t usable_mode(mode_t mode) {
  const bool is_executable = S_ISDIR(mode) || (mode & (S_IXGRP | S_IXOTH)) != 0;
  return (mode & (S_IRWXU | S_IRWXG | S_IRWXO | S_ISVTX)) | S_IRUSR | S_IWUSR | (is_executable ? S_IXUSR : 0);
}

/// In a host's writable layer, a symbolic link whose target has this prefix stands for an unchanged file of the image or of a mount.
inline constexpr std::string_view kMarkerPrefix = "/.clio-lower";

}  // namespace clio::tracer
