#pragma once

#include "src/simulator/scenario/ids.hpp"

namespace clio::run {

/// What Clio has inferred from a run's logs and traffic about the servers' leaders and communication.
struct Observed {
  NodeSet claimants;      ///< the nodes that logged at some time that they are the leader
  NodeSet first_leaders;  ///< the leader of each role just before the first fault, according to the logs
  NodeSet with_peers;     ///< the nodes that received data from a node of their own role; known only in the simulator
  /// The probable leaders, judging by the traffic before the first fault: the peers of a hub all talk to it, but not to each other.
  NodeSet hubs;
};

}  // namespace clio::run
