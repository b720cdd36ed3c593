#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>

#include "src/analysis/judgement/advice.hpp"

namespace clio {

/// The parsed `clio check` command once more, for `paths` and the open models only, with higher limits in place of those that were
/// reached. It is quoted for the shell and shows no passwords. It leaves out the options that write reports, because a report on a few
/// models would replace the one on all. Empty if no higher limit would help.
[[nodiscard]] std::string longer_search(const CLI::App& check, std::span<const std::string> paths, const OpenModels& open);

}  // namespace clio
