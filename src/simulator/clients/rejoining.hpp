#pragma once

#include <functional>

#include "src/simulator/clients/closing_writes.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// The end of a run in which a first update has succeeded after the faults. It borrows everything.
struct RecoveredRun {
  Runtime& runtime;
  ClosingWrites& writes;
  const run::Scenario& config;
  const std::function<void(run::NodeSet)>& pause;           ///< as in ClientRunHooks
  const std::function<run::Node(run::NodeSet)>& leader_of;  ///< likewise
  /// Lets the run go on until its argument holds. False if the run cannot go on.
  std::function<bool(const std::function<bool()>&)> waits_for;
};

/// Finds out whether every node has come back. It pauses minorities in turn, so that each other node is needed for an update, and notes
/// the outcome in `result`.
void need_each_node(const RecoveredRun& run, ClientRunResult& result);

}  // namespace clio
