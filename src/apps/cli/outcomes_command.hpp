#pragma once

#include "src/apps/cli/command.hpp"

namespace clio {

/// Adds `clio outcomes` to the program, like the functions in command.hpp.
[[nodiscard]] std::unique_ptr<Command> add_outcomes(CLI::App& program);

}  // namespace clio
