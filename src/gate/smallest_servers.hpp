#pragma once

#include <optional>
#include <string>

#include "src/gate/evidence.hpp"
#include "src/gate/result.hpp"
#include "src/gate/server_run.hpp"

namespace clio::gate {

/// The smallest run of simulated servers that fails like a given one.
struct SmallestRun {
  History history;
  std::string trace;
};

/// Runs a failing run of simulated servers again. If it is the same, shrinks it and writes smallest.json, smallest.jsonl,
/// smallest-trace.jsonl and smallest-logs/ into its folder. `failure` has the finding and its model, and gets the difference, or the sizes
/// and the needed faults. Throws UnwritableEvidence.
[[nodiscard]] std::optional<SmallestRun> shrink_servers(const ServerRuns& runs, Evidence& evidence, Failure& failure);

}  // namespace clio::gate
