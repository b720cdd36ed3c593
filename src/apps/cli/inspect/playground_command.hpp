#pragma once

#include <memory>

#include "src/apps/cli/command.hpp"

namespace clio {

[[nodiscard]] std::unique_ptr<Command> add_playground(CLI::App& program);

}  // namespace clio
