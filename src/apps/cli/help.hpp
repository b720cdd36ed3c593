#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <utility>
#include <vector>

namespace clio {

using HelpRows = std::vector<std::pair<std::string, std::string>>;

/// Formats a section of --help: a heading, then a table of names and descriptions. Long descriptions wrap to fit in 100 columns.
[[nodiscard]] std::string help_section(const std::string& heading, const HelpRows& rows);

/// Returns the --help text of the program or of a command: usage, commands and options in their groups, then the footer. If a command
/// offers --help-all, its plain --help omits the options for Clio's included replication protocols.
[[nodiscard]] std::string help_text(const CLI::App& app, CLI::AppFormatMode mode = CLI::AppFormatMode::Normal);

}  // namespace clio
