#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/search/trial.hpp"

namespace clio::run {

/// Counts the branches from time `at`, and how many of them still fail. A branch is a random continuation of the run.
struct Chance {
  Time at = 0;
  std::size_t failed = 0, branches = 0;

  [[nodiscard]] bool is_certain() const { return branches > 0 && failed == branches; }
};

/// Describes from which time on a failure was inevitable.
struct When {
  std::vector<Chance> chances = {};    ///< ordered by time
  std::optional<Time> certain = {};    ///< all branches from this time on failed; `nullopt` if there is no such time
  std::optional<Time> uncertain = {};  ///< the last tested time before `certain`
  // The following members are set only if every branch from time 0 failed. A branch never removes the faults that last for the whole run,
  // so extra runs test whether the failure needs those faults.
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
