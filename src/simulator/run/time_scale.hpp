#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "src/simulator/run/call.hpp"
#include "src/simulator/run/fault.hpp"

namespace clio::run {

/// For a store in which nothing could be measured.
inline constexpr Time kUsualScale = kSecond;

/// A run that measures the time scale of a store. A few calls before its first fault are enough.
struct Outages {
  std::vector<Fault> schedule;
  Time duration = 0;
  Time between_calls = 0;  ///< of all clients together
};

/// What came of such a run.
struct OutageCalls {
  std::vector<Invoked> calls;  ///< none if it could not be made
  NodeSet leaders = {};        ///< before its first fault, as far as logs say
};

struct Failover {
  /// About how long updates stop when a node does. If they wait for the node, it is how long they stop after its return.
  Time scale = kUsualScale;
  bool is_measured = false;
  bool interrupts = false;  ///< some stop has interrupted the updates
  bool takes_over = false;  ///< and they went on while the node was still away
};

/// Stops nodes with a fault of this kind, until it has hit each leader. `repeats`: all runs are alike until their first fault.
[[nodiscard]] Failover measure_failover(const Cluster& cluster, Fault::Kind stop, bool repeats,
                                        const std::function<OutageCalls(const Outages&)>& run);

}  // namespace clio::run
