#pragma once

#include <string>

#include "src/simulator/scenario/scenario.hpp"

namespace clio {

/// Describes the random mix of faults that `--faults swarm` generated for a seed, as in "fault profile: disk syncs of up to 40 ms; 'pause'
/// every 3000 ms". `managed` says whether the store has a membership manager. If it is false, faults that need a manager are omitted.
[[nodiscard]] std::string profile_text(const run::Scenario& scenario, bool managed = true);

}  // namespace clio
