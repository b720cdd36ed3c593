#pragma once

#include <cstdint>

#include "checker/history/history.hpp"

namespace clio::test {

/// Settings for a run of a store whose replicas lag. Clients send random requests. After a timeout, a client continues as a new process.
struct LaggingStore {
  enum class Replication : std::uint8_t {
    primary,  ///< one node serves all requests, so the history is linearizable
    sticky,   ///< reads may be stale, but never older than what the client has seen, so the history is sequentially consistent
    causal,   ///< every node accepts writes, and applies other nodes' writes later; satisfies the model `causal` (registers only)
    lww,      ///< like `causal`, with last-writer-wins for conflicts; satisfies the model `causal-convergent` (registers only)
  };
  Replication replication = Replication::sticky;
  Object object = Object::register_;  ///< a register (with compare-and-sets), counter, set, queue or list
  int operations = 1000, clients = 10, keys = 1;
  int values = 5;         ///< the number of distinct values; 0 means that every update has a unique value
  int lag = 20;           ///< the replication lag, measured in operations
  int timeouts = 2;       ///< the percentage of operations that time out; half of those take effect
  bool timed = true;      ///< if false, the history has no times and is in call order
  bool versions = false;  ///< true if responses have `node` and `version`
  int skew = 0;           ///< the maximum error of each client's clock, in the same unit as `lag`
  bool planted = false;   ///< for registers: if true, late in the run a reader sees two writes of one process in reverse order
  std::uint64_t seed = 1;
};

[[nodiscard]] History lagging_history(const LaggingStore& store);

}  // namespace clio::test
