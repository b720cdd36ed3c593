#pragma once

#include <span>
#include <string>

#include "src/apps/cli/console.hpp"

namespace clio {

/// Runs the program on its arguments (without its name) and returns one of the statuses in docs/exit-status.md. Never throws.
[[nodiscard]] int run_program(std::span<const std::string> arguments, Console& console);

}  // namespace clio
