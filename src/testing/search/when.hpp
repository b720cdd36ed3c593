#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/search/trial.hpp"

namespace clio::run {

/// Counts how many of the branches at time `at` failed. A *branch* replays the run up to that time, and then continues it at random.
struct Chance {
  Time at = 0;
  std::size_t failed = 0, branches = 0;

  [[nodiscard]] bool is_certain() const { return branches > 0 && failed == branches; }
};

/// The result of searching for the time at which a run's failure became inevitable.
struct When {
  std::vector<Chance> chances = {};    ///< ordered by time
  std::optional<Time> certain = {};    ///< all branches from this time on failed; `nullopt` if there is no such time
  std::optional<Time> uncertain = {};  ///< the last tested time before `certain`
  // Branches never remove a fault that lasts for the whole run. So if every branch from time 0 fails, extra runs test whether such a fault
  // is the cause. The following members contain the results of those runs.
  bool needs_no_fault = false;                  ///< true if a run without any fault failed too
  std::vector<std::string> needed_faults = {};  ///< the whole-run faults without which the run passes
};

struct WhenOptions {
  Site site;  ///< once site.stopped() is true, the search returns its results so far
  CheckOptions check = {};
  std::size_t branches = 10;  ///< the number of branches at each time
  std::function<void(std::size_t runs, std::size_t runs_max)> watch = {};
};

/// Returns a branch: a scenario that is identical up to time `from` and makes different random choices afterwards. Each later fault is
/// removed or delayed, and faults that are active at `from` end at different times. The operations are unchanged, because they are needed
/// to reveal the failure. Precondition: the scenario has a plan and a schedule.
[[nodiscard]] Scenario random_ending(Scenario scenario, Time from, Random random);

/// Finds the time at which the finding `wanted` became inevitable. It runs branches from each time in `moments`, which must be sorted, and
/// then narrows the time down by bisection.
[[nodiscard]] When when_it_went_wrong(const Subject& subject, const Scenario& scenario, const Finding& wanted,
                                      const std::vector<Time>& moments, const WhenOptions& options);

}  // namespace clio::run
