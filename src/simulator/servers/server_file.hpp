#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads server files (docs/formats/server-file.md).
namespace clio {

/// The parts of a server file that are needed before a run is generated.
struct ServerFileOutline {
  std::vector<std::string> faults = {};               ///< the names of its user-defined faults
  run::Roles roles = {};                              ///< each role has its first possible size, counts[role][0]
  std::vector<std::vector<std::size_t>> counts = {};  ///< for each role, the possible numbers of nodes; the seed chooses one
  bool has_checks = false;                            ///< true if the file has `finally`, `fail_on` or a log rule
  std::set<std::string> images = {};
};

/// Returns the text of the server file, or the translation of the Compose files. Precondition: servers.has_file().
[[nodiscard]] Result<std::string, std::string> server_file_text(const ServersToRun& servers);
/// Reads the outline. `servers.choose` can set a role's node count, as in "volume.nodes=4". An error message names the file and the field.
[[nodiscard]] Result<ServerFileOutline, std::string> outline_of_file(const ServersToRun& servers);

/// Reads the whole file. `roles` are the outline's roles with this run's node counts, which sum to `nodes`. The error names the file and
/// the field.
[[nodiscard]] Result<Launch, std::string> launch_of_file(const ServersToRun& servers, std::size_t nodes, const run::Roles& roles = {});
/// Like launch_of_file(), for a file that is already parsed. Throws WrongMember.
[[nodiscard]] Launch launch_in(Members& file, std::size_t nodes, const run::Roles& roles = {});

}  // namespace clio
