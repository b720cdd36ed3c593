#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "src/simulator/scenario/call.hpp"
#include "src/simulator/scenario/fault.hpp"

namespace clio::run {

/// The time scale (roughly the duration of a failover) that is assumed if it cannot be measured.
inline constexpr Time kUsualScale = kSecond;

/// The plan of a calibration run that stops nodes in order to measure the time scale.
struct Outages {
  std::vector<Fault> schedule;
  Time duration = 0;
  Time between_calls = 0;  ///< the interval between requests, over all clients
};

/// The result of the calibration run that an Outages object describes.
struct OutageCalls {
  std::vector<Invoked> calls;  ///< empty if the run could not be executed
  NodeSet leaders = {};        ///< the leaders before the first fault, according to the logs
};

struct Failover {
  /// Roughly how long the store needs to accept updates again after a node stops. If the store accepts no updates without that node, the
  /// time is measured from when the node is back.
  Time scale = kUsualScale;
  bool is_measured = false;
  bool interrupts = false;  ///< true if stopping some node interrupted the updates
  bool takes_over = false;  ///< true if the updates stopped, but resumed while the stopped node was still down
};

/// Measures the failover time. Any node may be the leader, so it stops one node after another, with faults of the kind `stop`. Set
/// `repeats` if the system is deterministic. Every run then starts with the same leader, so each run stops only one node. The remaining
/// nodes of a role are skipped once stopping its known leader has interrupted the updates.
[[nodiscard]] Failover measure_failover(const Cluster& cluster, Fault::Kind stop, bool repeats,
                                        const std::function<OutageCalls(const Outages&)>& run);

}  // namespace clio::run
