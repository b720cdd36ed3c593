#pragma once

#include <filesystem>
#include <string>

#include "src/testing/maelstrom/command_line/request.hpp"

// How to make a run again. Passwords among the nodes' arguments are hidden.
namespace clio::maelstrom::cli {

/// A command for the shell. `scenario` may be empty.
[[nodiscard]] std::string replay_command(const Request& request, const Test& test, const std::filesystem::path& scenario);

/// The options of the request for a shell, without seed, runtime and scenario. Unlike the others, they have the passwords.
[[nodiscard]] std::string options_for_any_seed(const Request& request);

/// Writes what a gate with this test would have beside the run, because `clio debug` reads that. Throws UnwritableStore.
void store_for_debugging(const Request& request, std::uint64_t seed, const std::filesystem::path& folder);

/// A few indented lines: the first operations and faults, in the order of time.
[[nodiscard]] std::string scenario_lines(const Scenario& scenario, const Test& test);

}  // namespace clio::maelstrom::cli
