#pragma once

#include <vector>

#include "checker/history/warning.hpp"
#include "src/simulator/run/scenario.hpp"

namespace clio {

/// Returns warnings about enabled faults that cannot have any effect, whatever the seed. If the scenario has an explicit fault schedule,
/// the warnings instead name the faults that were skipped or ended early. `has_data` and `in_tmp` are the results of have_data() and
/// data_in_tmp().
[[nodiscard]] std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data, const std::string& in_tmp = {});

}  // namespace clio
