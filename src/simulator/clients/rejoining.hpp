#pragma once

#include <functional>

#include "src/simulator/clients/closing_writes.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// Gives need_each_node() access to a run whose servers have recovered from the faults and accept updates. All references are borrowed.
struct RecoveredRun {
  Runtime& runtime;
  ClosingWrites& writes;
  const run::Scenario& config;
  const std::function<void(run::NodeSet)>& pause;           ///< pauses the given nodes and resumes all others
  const std::function<run::Node(run::NodeSet)>& leader_of;  ///< returns the most likely leader among these nodes
  /// Continues the run until the given condition is true. Returns false if the run cannot continue.
  std::function<bool(const std::function<bool()>&)> waits_for;
};

/// Checks whether every node has rejoined the cluster, and stores the outcome in `result`. The check pauses different minorities in turn.
/// While a minority is paused, an update can succeed only if all remaining nodes take part.
void need_each_node(const RecoveredRun& run, ClientRunResult& result);

}  // namespace clio
