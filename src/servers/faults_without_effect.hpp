#pragma once

#include <vector>

#include "checker/history/warning.hpp"
#include "src/run/scenario.hpp"

namespace clio {

/// A remark for each reason why faults that were asked for cannot test anything, whatever the seed. With a given schedule, they name the
/// faults that did not happen in full. `has_data` says whether some node's {folder} holds a file.
[[nodiscard]] std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data);

}  // namespace clio
