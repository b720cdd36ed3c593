#pragma once

#include <string>

#include "checker/support/result.hpp"

namespace clio {

struct CommandOutput {
  std::string output, errors;
};

/// Runs a shell command in real time until it exits. If it fails, the error is what it wrote to standard error.
[[nodiscard]] Result<CommandOutput, std::string> output_of(const std::string& command);

}  // namespace clio
