#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>
#include <vector>

#include "adapters/load/user_command.hpp"

namespace clio {

/// Returns every option and argument that the user passed to `command`.
[[nodiscard]] UserCommand parsed_command(const CLI::App& command);

/// Returns the words that name these paths in a suggested command.
[[nodiscard]] std::vector<std::string> as_arguments(std::span<const std::string> paths);

/// Removes the options of `clio check` that write reports, because a report on a part of the question would replace the full report.
[[nodiscard]] UserCommand without_reports(UserCommand check);

/// Returns a command that runs a gate, without the options that the gate's report appends to it (see gate::Rerun).
[[nodiscard]] std::string command_for_other_seeds(UserCommand gate);

}  // namespace clio
