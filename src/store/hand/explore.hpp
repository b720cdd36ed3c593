#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "src/store/hand/clients.hpp"
#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// An operation that a client will request. explore() chooses its node and its value.
struct Access {
  Operation operation = Operation::read;
  Key key = 0;

  friend bool operator==(const Access&, const Access&) = default;
};

/// Limits the schedules (sequences of steps) that explore() tries. Within these bounds, any message may be delayed, lost or delivered any
/// number of times.
struct Bounds {
  /// The operations of each client, in order. The search tries sending each operation to every node that the client may contact. Writes,
  /// proposals and compare-and-sets store the values 1, 2, ... in turn. A compare-and-set may expect any of the others, or no value.
  std::vector<std::vector<Access>> clients;
  std::size_t crashes = 1;     ///< the maximum number of crashes; also within a step; a crashed node may restart or stay down
  std::size_t timeouts = 1;    ///< how many times a timer may fire, not counting firings that change nothing
  std::size_t waits = 1;       ///< how many times the clock of the membership manager may advance
  std::size_t isolations = 0;  ///< how many times a running node may be disconnected from the manager
  std::size_t steps = 100;     ///< the maximum length of a schedule
  /// The search checks only one of the histories that this ordering does not distinguish.
  Ordering ordering = Ordering::real_time;
};

struct Exploration {
  enum class End : std::uint8_t {
    confirmed,  ///< no schedule within the bounds fails
    violated,   ///< explore()'s callback `acceptable` rejected the clients' history
    disagreed,  ///< nodes have decided two different values
    broken,     ///< the invariant of a script does not hold
    stuck,      ///< a client waits for ever although a majority is running (Cluster::waits_for_ever())
    stopped     ///< the callback `go_on` ended the search early, so only schedules of fewer than `depth` steps are known to pass
  };
  End end = End::confirmed;
  /// A shortest failing schedule, which HandRun can replay. Steps that drop or duplicate a message do not count towards a schedule's
  /// length.
  std::vector<Step> steps;
  std::uint64_t states = 0, transitions = 0, histories = 0;
  std::size_t depth = 0;      ///< how many steps deep the breadth-first search went
  bool cut_by_steps = false;  ///< true if Bounds::steps truncated some schedules
  /// For each operation of Bounds::clients, whether it has succeeded in some schedule.
  std::vector<std::vector<bool>> succeeded;
  std::size_t bytes = 0;  ///< the approximate memory use of the search
};

/// Searches all schedules of a step-by-step run, breadth first and on `jobs` threads. Apart from Exploration::bytes, the result does not
/// depend on their number.
///
/// The callback `acceptable` checks a client history, and returns false for a violation. It is called at least once for each possible
/// history, by any of the threads, with a RunResult that contains only `operations`. The callback `go_on` runs every few states,
/// and returns false to stop the search. Precondition: HandRun::refusal(config) is empty, and `config` has a session for each client.
[[nodiscard]] Exploration explore(const RunConfig& config, const Bounds& bounds, const std::function<bool(const RunResult&)>& acceptable,
                                  const std::function<bool(const Exploration&)>& go_on, unsigned jobs = 1);

}  // namespace clio::store
