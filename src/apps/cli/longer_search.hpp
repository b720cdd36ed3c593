#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>

#include "src/analysis/judgement/advice.hpp"

namespace clio {

/// Returns a `clio check` command to suggest when models are undecided, or an empty string if no higher limit would help. The command
/// repeats the options in `check`, but only for `paths` and the undecided models in `open`, and it raises the limits that were reached. The
/// command is quoted for the shell, with passwords hidden. Options that write reports are omitted, because a report on a few models would
/// replace the full report.
[[nodiscard]] std::string longer_search(const CLI::App& check, std::span<const std::string> paths, const OpenModels& open);

}  // namespace clio
