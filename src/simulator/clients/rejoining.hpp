#pragma once

#include <functional>

#include "src/simulator/clients/closing_writes.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// A run whose servers have accepted an update again after the faults. All references are borrowed.
struct RecoveredRun {
  Runtime& runtime;
  ClosingWrites& writes;
  const run::Scenario& config;
  const std::function<void(run::NodeSet)>& pause;           ///< as in ClientRunHooks
  const std::function<run::Node(run::NodeSet)>& leader_of;  ///< as in ClientRunHooks
  /// Continues the run until the given condition is true. Returns false if the run cannot continue.
  std::function<bool(const std::function<bool()>&)> waits_for;
};

/// Checks whether every node has rejoined the cluster, and stores the outcome in `result`. The check pauses different minorities in turn.
/// While a minority is paused, an update can succeed only if all remaining nodes take part.
void need_each_node(const RecoveredRun& run, ClientRunResult& result);

}  // namespace clio
