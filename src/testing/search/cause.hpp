#pragma once

#include <string>
#include <vector>

namespace clio::run {

/// A run made again under the same seed with one thing changed.
struct Counterfactual {
  std::string what;         ///< "with synchronous replication", "with message 12 from n0 to n2 delivered at once", ...
  bool still_fails = true;  ///< false: the changed thing was needed for the failure
};

/// How a run came to violate a model.
struct Cause {
  std::string sentence;               ///< what the history alone does not show, in one or two sentences; empty: not known
  std::vector<std::string> chain;     ///< the events that led to it, in order of time
  std::vector<Counterfactual> tried;  ///< in the order of trying
  bool asynchronous =
      false;  ///< the model is violated because writes are acknowledged before other replicas hold them: confirmed by replay
};

}  // namespace clio::run
