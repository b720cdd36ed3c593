#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace clio {

inline constexpr int kFirstIdMax = 1'000'000;

/// What a store may expect of the way its nodes start (docs/formats/server-file.md).
struct StartOptions {
  std::size_t first_id = 0;    ///< the {id} of the first node
  bool in_order = false;       ///< at the start of a run, each node waits until the previous one listens
  bool own_directory = false;  ///< a node's commands run in its {folder}, which has links to the files of the working directory
};

/// Other people's servers with their client. At most one of `system`, `server` and `server_file` is set. With none of them, the client
/// finds its servers itself.
struct ServersToRun {
  // A store that Clio knows (docs/recipes.md).
  std::string system = {};                                      ///< its name, and behind that settings of its own: "redis --wait 1"
  std::string at = {};                                          ///< HOST:PORT,... of running servers; empty: they are started for the run
  std::vector<std::pair<std::string, std::string>> login = {};  ///< for running servers, by the option's name: "password-file"
  std::string reads = {};                                       ///< who answers reads; empty: whom the system prefers

  // The user's own (docs/own-server.md).
  std::string server = {};       ///< a command for each node, with placeholders
  std::string server_file = {};  ///< or the path of a file that describes them
  std::string client = {};
  std::string api = {};                  ///< instead of `client`: the templates and rules of the built-in client, as JSON
  std::string first_server = {};         ///< replaces `server` on the first node
  StartOptions start = {};               ///< what is set here overrides the server file
  std::vector<std::string> choose = {};  ///< each is NAME=VALUE, and fixes a choice of the server file

  std::string leader = {};             ///< the line by which a node says that it leads, as LinePatterns takes it
  std::vector<std::string> path = {};  ///< folders that come first on the PATH of all commands
  std::optional<std::string> key_prefix = {};
  std::vector<std::pair<std::string, std::string>> finally = {};  ///< names and commands, beside those of the server file

  [[nodiscard]] bool are_own() const { return !server.empty() || !server_file.empty(); }
  [[nodiscard]] bool are_started() const { return system.empty() ? are_own() : at.empty(); }
  /// " --user admin --tls-ca ca.pem", quoted for a shell.
  [[nodiscard]] std::string login_options() const;
};

}  // namespace clio
