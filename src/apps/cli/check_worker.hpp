#pragma once

#include <functional>
#include <span>
#include <string>

#include "src/apps/cli/console.hpp"

namespace clio {

/// Runs a command line, and returns its exit status.
using CommandLineRunner = std::function<int(std::span<const std::string>, Console&)>;

/// Implements the internal command `clio check-worker`, which runs `clio check` once for each request on standard input. It takes over the
/// process's standard streams, and ends the process when standard input is closed. Throws std::system_error if the system refuses a step.
void serve_checks(const CommandLineRunner& run);

}  // namespace clio
