#pragma once

#include <vector>

#include "checker/history/warning.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio {

/// Returns warnings about fault settings that have no effect, such as a disk fault when no server stores data. A scenario with an explicit
/// schedule is checked only for faults that extend past Scenario::duration.
/// `has_data` is true if any node has written a file in its directory.
[[nodiscard]] std::vector<Warning> faults_without_effect(const run::Scenario& config, bool has_data);

}  // namespace clio
