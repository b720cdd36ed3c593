#pragma once

#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// What Clio has inferred from a run's logs and traffic about the servers' leaders and communication.
struct Observed {
  NodeSet claimants;      ///< the nodes that logged at some time that they are the leader
  NodeSet first_leaders;  ///< for each role, the last node that announced its leadership before the first fault
  NodeSet with_peers;     ///< the nodes that received data from a node of their own role; known only in the simulator
  NodeSet hubs;  ///< the nodes at the centre of a star topology: just before the first fault, their peers communicated only with them
};

}  // namespace clio::run
