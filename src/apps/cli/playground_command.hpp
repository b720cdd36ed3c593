#pragma once

#include <memory>

#include "src/apps/cli/command.hpp"

namespace clio {

/// Adds `clio playground` to the program.
[[nodiscard]] std::unique_ptr<Command> add_playground(CLI::App& program);

}  // namespace clio
