#pragma once

#include <span>
#include <string>

#include "src/analysis/judgement/judgement.hpp"
#include "src/apps/cli/console.hpp"
#include "src/apps/cli/record/record_request.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// Executes a scenario that lists every step of a run (a step-by-step run), and compares the run with the scenario's expectations.
/// `scenario` already has the settings from the command line. Throws UsageError if an option does not apply to a step-by-step run, or if
/// changed settings make a step impossible.
[[nodiscard]] ExitStatus record_by_hand(const RecordRequest& request, const ScenarioFile& scenario, Console& console);

/// Formats the sentences that describe a step-by-step run as an indented list, numbered from 1.
[[nodiscard]] std::string numbered_story(std::span<const std::string> story);

}  // namespace clio
