#pragma once

#include <vector>

#include "checker/history/warning.hpp"
#include "src/simulator/run/scenario.hpp"

namespace clio {

/// A remark for each reason why faults that were asked for cannot test anything, whatever the seed. With a given schedule, they name the
/// faults that did not happen in full. `has_data` and `in_tmp` are what have_data() and data_in_tmp() say.
[[nodiscard]] std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data, const std::string& in_tmp = {});

}  // namespace clio
