#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <utility>
#include <vector>

namespace clio {

using HelpRows = std::vector<std::pair<std::string, std::string>>;

/// Formats a heading and a table of names and descriptions. Descriptions wrap in their own column, and lines fit in 100 columns.
[[nodiscard]] std::string help_section(const std::string& heading, const HelpRows& rows);

/// Returns the --help text of the program or of a command: usage, commands and options in their groups, then the footer. If a command has
/// --help-all, the options for the replication protocols that are included in Clio appear only with --help-all.
[[nodiscard]] std::string help_text(const CLI::App& app, CLI::AppFormatMode mode = CLI::AppFormatMode::Normal);

}  // namespace clio
