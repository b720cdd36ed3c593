#pragma once

#include <string_view>

#include "checker/history/history.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::oracle {

/// The workload of a randomly generated store with asynchronous replication.
struct ReplicaWorkload {
  Object object = Object::register_;
  bool growing = false;  ///< for sets: if true, the only operations are `add` and reading the whole set
  /// If not empty, the history is generated for `object` and then converted to the Lua object with this name. The name is either that of a
  /// script that ships with Clio (such as "tally", a counter), or that of a built-in object, which selects its Lua equivalent.
  std::string_view script = {};
  std::size_t steps_min = 5, steps_max = 10;
};

/// Generates a history of a store that is linearizable, has lagging replicas, or has several masters. The store may lose an update, and
/// some results are corrupted afterwards. Most histories have a staleness bound and end with reads marked final. Some histories have no
/// times, some have a clock uncertainty, and some have times and counter deltas near the 64-bit limits.
[[nodiscard]] History random_replicated_history(Dice& dice, const ReplicaWorkload& workload);

}  // namespace clio::oracle
