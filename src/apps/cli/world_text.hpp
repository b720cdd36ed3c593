#pragma once

#include <string>

#include "src/simulator/run/scenario.hpp"

namespace clio {

/// The faults that a swarm has drawn: "fault profile: syncs of up to 40 ms, loss of 2%; pause every 3000 ms". The
/// printed options have its workload. `managed` is as for draw_schedule().
[[nodiscard]] std::string world_text(const run::Scenario& scenario, bool managed = true);

}  // namespace clio
