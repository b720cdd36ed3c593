#pragma once

#include <string>
#include <vector>

#include "checker/causes/cause_code.hpp"

namespace clio::run {

/// A "what if" experiment: a replay of a failing run with the same seed, but with one thing changed.
struct Counterfactual {
  std::string what;         ///< "with synchronous replication", "with message 12 from n0 to n2 delivered at once", ...
  bool still_fails = true;  ///< false if the change made the failure disappear
};

/// Explains how a run came to violate a model.
struct Cause {
  CauseCode code = CauseCode::unknown;  ///< by the trace
  std::string of_replicas;              ///< the code in words, as `clio check` prints it; empty if the cause is unknown
  std::string sentence;                 ///< what the replays have confirmed; empty if they confirmed nothing
  std::vector<std::string> chain;       ///< the events that led to the violation, in chronological order
  std::vector<Counterfactual> tried;    ///< in the order in which they were tried
  /// True if a replay has confirmed that asynchronous replication caused the violation: writes were acknowledged before other replicas had
  /// them.
  bool asynchronous = false;
};

}  // namespace clio::run
