#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// Which schedules explore() tries. Within these bounds, any message may be late, lost or delivered any number of times.
struct Bounds {
  /// For each client, what it asks, in order and at any node. Writes (or proposals) get the values 1, 2, ... in the order of this list.
  std::vector<std::vector<Operation>> clients;
  std::size_t crashes = 1;     ///< a node that has crashed may restart, or stay down
  std::size_t timeouts = 1;    ///< timers that fire and change something
  std::size_t waits = 1;       ///< with a manager: how often time passes for it
  std::size_t isolations = 0;  ///< with a manager: nodes that lose touch with it while they run
  std::size_t steps = 100;     ///< of one schedule
};

struct Exploration {
  enum class End : std::uint8_t {
    confirmed,  ///< no schedule within the bounds fails
    violated,   ///< the clients' history is not acceptable
    disagreed,  ///< nodes have decided two values
    stuck,      ///< a client waits for ever although a majority runs (Cluster::waits_for_ever())
    stopped     ///< `go_on` ended the search; no schedule of fewer than `depth` steps fails
  };
  End end = End::confirmed;
  /// A shortest schedule that fails, for HandRun. Steps that drop or duplicate messages are added as needed and do not count.
  std::vector<Step> steps;
  std::uint64_t states = 0, transitions = 0, histories = 0;
  std::size_t depth = 0;      ///< the most steps that any state needed
  bool cut_by_steps = false;  ///< some schedules were cut off by Bounds::steps
  std::size_t bytes = 0;      ///< about how much memory the search holds
};

/// Searches breadth first through all schedules of a run by hand, on one thread. The result depends on nothing but the arguments.
/// `acceptable` is asked for each history that the clients can have, once or twice; only `operations` is filled in.
/// `go_on` is asked every few thousand states. Precondition: HandRun::refusal(config) is empty, and `config` has a session for each client.
[[nodiscard]] Exploration explore(const RunConfig& config, const Bounds& bounds, const std::function<bool(const RunResult&)>& acceptable,
                                  const std::function<bool(const Exploration&)>& go_on);

}  // namespace clio::store
