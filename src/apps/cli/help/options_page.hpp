#pragma once

#include <string>
#include <vector>

#include "src/apps/cli/help/command_line.hpp"

namespace clio {

/// Generates docs/options.md, with a table of options for each command. If an earlier command has an identical option, the page lists only
/// the option's name, with a link to that command.
[[nodiscard]] std::string options_page(const std::vector<CommandView>& commands);

}  // namespace clio
