#pragma once

#include "src/apps/cli/command.hpp"

namespace clio {

/// `clio explore`, added as the commands of command.hpp are.
[[nodiscard]] std::unique_ptr<Command> add_explore(CLI::App& program);

}  // namespace clio
