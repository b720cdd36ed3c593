#pragma once

#include "src/apps/cli/command.hpp"

namespace clio {

/// Adds `clio explore` to the program, like the functions in command.hpp.
[[nodiscard]] std::unique_ptr<Command> add_explore(CLI::App& program);

}  // namespace clio
