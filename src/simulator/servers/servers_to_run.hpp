#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/compose/compose.hpp"

namespace clio {

inline constexpr int kFirstIdMax = 1'000'000;

/// Options for stores that need their nodes to be started in a particular way (docs/formats/server-file.md).
struct StartOptions {
  std::size_t first_id = 0;  ///< the {id} of the first node
  bool in_order = false;     ///< at the start of a run, each node waits until the previous one listens
  /// If true, a node's commands run in its {folder}, which contains links to the files in the user's working directory.
  bool own_directory = false;
};

/// The user's servers and their client. At most one of `system`, `server`, `server_file` and `compose` is set. If none of them is set, Clio
/// starts no servers, and the client must know where to connect.
struct ServersToRun {
  // A store for which Clio has an adapter (docs/recipes.md).
  std::string system = {};                                       ///< the adapter's name, followed by its settings: "redis --wait 1"
  std::string at = {};                                           ///< HOST:PORT,... of running servers; if empty, Clio starts the servers
  std::map<std::string, std::optional<std::string>> login = {};  ///< login options for running servers, by name, such as "password-file"
  std::string reads = {};                                        ///< which replicas serve reads; if empty, the adapter's default applies

  // The user's own servers (docs/own-server.md).
  std::string server = {};       ///< a command for each node, with placeholders
  std::string server_file = {};  ///< alternatively, the path of a file that describes the servers
  std::string client = {};
  std::string api = {};                  ///< instead of `client`: the request templates and response rules of the built-in client, as JSON
  std::string first_server = {};         ///< replaces `server` on the first node
  StartOptions start = {};               ///< options that are set here override the server file
  std::vector<std::string> choose = {};  ///< each is NAME=VALUE, and sets one of the server file's choices for all runs

  std::string leader = {};             ///< matches the log line that announces a new leader; see LinePatterns
  std::vector<std::string> path = {};  ///< directories to prepend to the PATH of all commands
  std::optional<std::string> key_prefix = {};
  /// The names and commands of checks that run after the faults, in addition to the server file's checks.
  std::vector<std::pair<std::string, std::string>> finally = {};

  // Servers in images (docs/compose.md).
  compose::Request compose = {};
  std::vector<std::string> images = {};  ///< the paths of archives
  // pin_inputs() fills these in, so that all runs of a test use the same files.
  std::string translation = {};                       ///< the server file that is equivalent to `compose`
  std::map<std::string, std::string> image_ids = {};  ///< by name

  [[nodiscard]] bool has_file() const { return !server_file.empty() || compose.is_used(); }
  /// Returns the path of the server file or of the first Compose file, or an empty string.
  [[nodiscard]] const std::string& file_name() const { return compose.is_used() ? compose.files.front() : server_file; }
  [[nodiscard]] bool are_own() const { return !server.empty() || has_file(); }
  [[nodiscard]] bool are_started() const { return system.empty() ? are_own() : at.empty(); }
  /// Returns options such as " --user admin --tls-ca ca.pem", quoted for a shell.
  [[nodiscard]] std::string login_options() const;
};

}  // namespace clio
