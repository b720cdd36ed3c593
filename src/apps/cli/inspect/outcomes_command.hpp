#pragma once

#include "src/apps/cli/command.hpp"

namespace clio {

[[nodiscard]] std::unique_ptr<Command> add_outcomes(CLI::App& program);

}  // namespace clio
