#pragma once

#include <string>
#include <vector>

#include "checker/support/result.hpp"

// Translates Compose files into a server file (docs/compose.md).
namespace clio::compose {

/// The Compose files of a test, and the user's corrections to their translation.
struct Request {
  std::vector<std::string> files = {};    ///< later files override earlier ones
  std::vector<std::string> without = {};  ///< the services to leave out
  std::vector<std::string> once = {};     ///< the services that must exit with status 0 before the test begins
  std::vector<std::string> roles = {};    ///< each is SERVICE=ROLE

  [[nodiscard]] bool is_used() const { return !files.empty(); }
  /// Returns the files as options of Compose, such as " -f compose.yaml", quoted for a shell.
  [[nodiscard]] std::string file_options() const;
};

/// Runs `docker compose config`, which contacts no engine, and returns the text of an equivalent server file. The error names the service
/// and the field that Clio cannot honour.
[[nodiscard]] Result<std::string, std::string> server_file_of(const Request& request);

}  // namespace clio::compose
