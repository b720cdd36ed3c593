#pragma once

#include <string>

#include "src/simulator/run/scenario.hpp"

namespace clio {

/// Describes the random mix of faults that `--faults swarm` generated for a seed: "fault profile: syncs of up to 40 ms, loss of 2%; pause
/// every 3000 ms". The workload is omitted, because the printed options show it. Pass false for `managed` if the store has no manager node
/// (which decides the membership); faults that need a manager are then omitted too.
[[nodiscard]] std::string world_text(const run::Scenario& scenario, bool managed = true);

}  // namespace clio
