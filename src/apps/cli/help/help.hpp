#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace clio {

using HelpRows = std::vector<std::pair<std::string, std::string>>;

/// Formats a section of --help: a heading, then a table of names and descriptions. Long descriptions wrap to fit in 100 columns.
[[nodiscard]] std::string help_section(const std::string& heading, const HelpRows& rows);

/// Returns the --help text of the program or of a command: usage, commands and options in their groups, then the footer. If a command
/// offers --help-all, its plain --help omits the options for Clio's included replication protocols.
[[nodiscard]] std::string help_text(const CLI::App& app, CLI::AppFormatMode mode = CLI::AppFormatMode::Normal);

enum class HelpLength : std::uint8_t { one_screen, complete };

/// Returns how much help these arguments ask for, provided that they ask for help at all.
[[nodiscard]] HelpLength help_length_in(std::span<const std::string> arguments);

/// Returns the description of the option "-h, --help" of a command, such as "recipe run".
[[nodiscard]] const char* help_description(std::string_view command);

/// Returns the -h text, which fits on one screen: the program's common commands or a command's usual options, and the examples.
[[nodiscard]] std::string short_help_text(const CLI::App& app);

}  // namespace clio
