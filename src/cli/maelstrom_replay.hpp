#pragma once

#include <filesystem>
#include <string>

#include "src/cli/maelstrom_request.hpp"

// How to make a run again. Passwords among the nodes' arguments are hidden.
namespace clio::maelstrom::cli {

/// A command for the shell. `scenario` may be empty.
[[nodiscard]] std::string replay_command(const Request& request, const Test& test, const std::filesystem::path& scenario);

/// Writes repro.sh into the run's folder. It can replay the smallest run if the folder has one.
void write_repro_script(const Request& request, const Test& test, const std::filesystem::path& folder);

/// A few indented lines: the first operations and faults, in the order of time.
[[nodiscard]] std::string scenario_lines(const Scenario& scenario, const Test& test);

}  // namespace clio::maelstrom::cli
