#pragma once

#include <span>
#include <string>

#include "src/analysis/judgement/judgement.hpp"
#include "src/apps/cli/console.hpp"
#include "src/apps/cli/record_request.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// Plays a scenario with steps, and compares the run with what it expects. `scenario` has the settings of the command line.
/// Throws UsageError for options that mean nothing by hand, and if changed settings make a step impossible.
[[nodiscard]] ExitStatus record_by_hand(const RecordRequest& request, const ScenarioFile& scenario, Console& console);

/// The sentences of a run by hand, numbered from 1 and indented.
[[nodiscard]] std::string numbered_story(std::span<const std::string> story);

}  // namespace clio
