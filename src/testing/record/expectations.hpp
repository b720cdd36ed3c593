#pragma once

#include "checker/history/history.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// Copies the scenario's name, expected verdicts and staleness bound into a history's header.
void add_expectations(Header& header, const ScenarioStory& scenario);

}  // namespace clio
