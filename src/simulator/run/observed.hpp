#pragma once

#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// What the logs and the traffic of a run have shown about how its servers work together.
struct Observed {
  NodeSet claimants;      ///< their logs have said at some time that they lead
  NodeSet first_leaders;  ///< of each role, the last that said so before the first fault
  NodeSet with_peers;     ///< they have got data from a node of their own role; only the simulator knows
  NodeSet hubs;           ///< just before the first fault, such a node talked with all its peers, and these with no other
};

}  // namespace clio::run
