#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>

#include "src/analysis/judgement/advice.hpp"

namespace clio {

/// Returns a `clio check` command that retries the undecided models in `open` with higher limits, or an empty string if that would not
/// help. The command checks `paths` and repeats the user's options from `check`. It is quoted for the shell, with passwords hidden. Options
/// that write reports are omitted, because a report on a few models would replace the full report.
[[nodiscard]] std::string longer_search(const CLI::App& check, std::span<const std::string> paths, const OpenModels& open);

}  // namespace clio
