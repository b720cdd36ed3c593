#pragma once

#include <filesystem>
#include <string>

#include "src/testing/maelstrom/command_line/request.hpp"

// Helpers for replaying a run of `clio maelstrom`. Except for options_for_any_seed(), they hide passwords in the nodes' arguments.
namespace clio::maelstrom::cli {

/// Returns the shell command that replays the run. If `scenario` is not empty, the command passes that file with --scenario.
[[nodiscard]] std::string replay_command(const Request& request, const Test& test, const std::filesystem::path& scenario);

/// Returns the request's options, quoted for the shell. The seed, runtime and scenario are omitted. Passwords are not hidden.
[[nodiscard]] std::string options_for_any_seed(const Request& request);

/// Writes meta.json into `folder`, as `clio gate` does for a run. Throws UnwritableStore.
void store_meta(std::uint64_t seed, const std::filesystem::path& folder);

/// Returns a few indented lines that list the first operations and faults in chronological order.
[[nodiscard]] std::string scenario_lines(const Scenario& scenario, const Test& test);

}  // namespace clio::maelstrom::cli
