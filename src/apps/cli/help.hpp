#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <utility>
#include <vector>

namespace clio {

using HelpRows = std::vector<std::pair<std::string, std::string>>;

/// A heading, then names with their descriptions in a column. Descriptions wrap under that column, within 100 columns.
[[nodiscard]] std::string help_section(const std::string& heading, const HelpRows& rows);

/// What --help prints for the program or one of its commands: usage, commands and options in their groups, then the footer.
/// A command that has --help-all shows the options of the included protocols only then.
[[nodiscard]] std::string help_text(const CLI::App& app, CLI::AppFormatMode mode = CLI::AppFormatMode::Normal);

}  // namespace clio
