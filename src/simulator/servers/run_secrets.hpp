#pragma once

#include <optional>
#include <string>
#include <vector>

#include "src/simulator/servers/servers_to_run.hpp"
#include "src/support/text/secrets.hpp"

namespace clio {

/// Returns the user's commands, and the text of the server file, which contains more of them.
[[nodiscard]] std::vector<std::string> commands_in(const ServersToRun& servers);
/// Returns the NAME of a placeholder {env.NAME} whose environment variable is not set, if there is one.
[[nodiscard]] std::optional<std::string> unset_variable(const ServersToRun& servers);
/// Returns everything that the files and messages of a run must not contain.
[[nodiscard]] Secrets secrets_of(const ServersToRun& servers);

}  // namespace clio
