#pragma once

#include "src/apps/cli/command.hpp"

namespace clio {

/// Adds `clio outcomes`, as the functions of command.hpp add the other commands.
[[nodiscard]] std::unique_ptr<Command> add_outcomes(CLI::App& program);

}  // namespace clio
