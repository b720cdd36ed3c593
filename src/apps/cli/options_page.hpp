#pragma once

#include <string>
#include <vector>

#include "src/apps/cli/command_line.hpp"

namespace clio {

/// The page docs/options.md: a table of options for each command. An option that an earlier command has word for word is only named.
[[nodiscard]] std::string options_page(const std::vector<CommandView>& commands);

}  // namespace clio
