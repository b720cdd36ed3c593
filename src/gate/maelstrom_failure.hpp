#pragma once

#include <optional>

#include "src/gate/evidence.hpp"
#include "src/gate/result.hpp"
#include "src/gate/server_run.hpp"

namespace clio::gate {

/// Looks into a kept run of a maelstrom subject. A simulated run is made again; if it is the same, its folder gets smallest/ and a report
/// with that run. `failure` has the finding, and gets the difference or the sizes, and the model that the run is about, if there is one.
/// Returns the history that violates that model. Throws UnwritableEvidence.
[[nodiscard]] std::optional<History> look_into_maelstrom(const ServerRuns& runs, const Run& run, Evidence& evidence, Failure& failure);

}  // namespace clio::gate
