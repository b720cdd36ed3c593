#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "src/simulator/run/call.hpp"
#include "src/simulator/run/fault.hpp"

namespace clio::run {

/// The time scale (roughly the duration of a failover) that is assumed if it cannot be measured.
inline constexpr Time kUsualScale = kSecond;

/// Describes a run that measures the time scale of a store. The run needs only a few operations before its first fault.
struct Outages {
  std::vector<Fault> schedule;
  Time duration = 0;
  Time between_calls = 0;  ///< the interval between requests, over all clients
};

/// The result of the run that an Outages describes.
struct OutageCalls {
  std::vector<Invoked> calls;  ///< empty if the run could not be executed
  NodeSet leaders = {};        ///< the leaders before the first fault, according to the logs
};

struct Failover {
  /// Roughly how long updates are interrupted when a node stops. If updates resume only after that node is back, the time is measured from
  /// when the node came back.
  Time scale = kUsualScale;
  bool is_measured = false;
  bool interrupts = false;  ///< true if stopping some node interrupted the updates
  bool takes_over = false;  ///< true if the updates also resumed while that node was still down
};

/// Measures the failover time. Stops one node after another, with faults of kind `stop`, until every leader has been stopped. Pass true for
/// `repeats` if the system is deterministic, so that all its runs are identical until their first fault.
[[nodiscard]] Failover measure_failover(const Cluster& cluster, Fault::Kind stop, bool repeats,
                                        const std::function<OutageCalls(const Outages&)>& run);

}  // namespace clio::run
