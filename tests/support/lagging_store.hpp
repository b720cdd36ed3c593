#pragma once

#include <cstdint>

#include "checker/history/history.hpp"

namespace clio::test {

/// A run of a store whose replicas lag. Its clients ask random things; one whose request times out goes on as a new process.
struct LaggingStore {
  enum class Replication : std::uint8_t {
    primary,  ///< one node answers everything: linearizable
    sticky,   ///< reads may be old, but never older than what the client has seen: sequential
    causal,   ///< every node takes writes, and applies those of others later: causal (registers only)
    lww,      ///< the same, but the latest write wins: causal-convergent (registers only)
  };
  Replication replication = Replication::sticky;
  Object object = Object::register_;  ///< a register (with compare-and-sets), counter, set, queue or list
  int operations = 1000, clients = 10, keys = 1;
  int values = 5;         ///< 0: every update has a new one
  int lag = 20;           ///< in operations
  int timeouts = 2;       ///< in percent; half of them take effect
  bool timed = true;      ///< without times, the file is in the order of the calls
  bool versions = false;  ///< whether answers have `node` and `version`
  int skew = 0;           ///< each client's clock is wrong by up to so many operations
  bool planted = false;   ///< of registers: late in the run, two writes of one process are read in the wrong order
  std::uint64_t seed = 1;
};

[[nodiscard]] History lagging_history(const LaggingStore& store);

}  // namespace clio::test
