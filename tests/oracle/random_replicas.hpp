#pragma once

#include <string_view>

#include "checker/history/history.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::oracle {

/// What the clients of a random asynchronous store ask for.
struct ReplicaWorkload {
  Object object = Object::register_;
  bool growing = false;          ///< of a set: only adds and reads of the whole set
  std::string_view script = {};  ///< a shipped or built-in script that stands in for the object; "tally" is a counter
  std::size_t steps_min = 5, steps_max = 10;
};

/// A history of a store that is linearizable, lags or has several masters, and that may lose an update. Some answers are then changed.
/// Most histories have a staleness bound and end with marked reads. Some have no times, a clock uncertainty, or times and deltas near the
/// limits of 64 bits.
[[nodiscard]] History random_replicated_history(Dice& dice, const ReplicaWorkload& workload);

}  // namespace clio::oracle
