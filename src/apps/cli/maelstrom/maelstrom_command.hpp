#pragma once

#include <memory>
#include <span>
#include <string>

#include "src/apps/cli/command.hpp"

namespace clio {

/// Registers `clio maelstrom`, so that it appears in the help, the manual page and the completion scripts.
[[nodiscard]] std::unique_ptr<Command> add_maelstrom(CLI::App& program);

/// Runs `clio maelstrom WORDS`. Unlike the other commands, it has Maelstrom's syntax and Maelstrom's exit statuses.
[[nodiscard]] int run_maelstrom(std::span<const std::string> words, Console& console);

}  // namespace clio
