#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/search/trial.hpp"

namespace clio::run {

/// How often a run still fails if it goes on at random from a moment.
struct Chance {
  Time at = 0;
  std::size_t failed = 0, branches = 0;

  [[nodiscard]] bool is_certain() const { return branches > 0 && failed == branches; }
};

/// When a failure became certain.
struct When {
  std::vector<Chance> chances = {};    ///< by time
  std::optional<Time> certain = {};    ///< from here on every branch has failed; nothing: some have passed to the last
  std::optional<Time> uncertain = {};  ///< the last moment before that which was tried
  // If it is certain from the start. Branches keep the faults that last all run, so they do not tell these two.
  bool needs_no_fault = false;                  ///< a run without any fault has failed too
  std::vector<std::string> needed_faults = {};  ///< those that last all run, if a run without that one has passed
};

struct WhenOptions {
  Site site;  ///< once it says stop, the search ends with what it has
  CheckOptions check = {};
  std::size_t branches = 10;  ///< from each moment
  std::function<void(std::size_t runs, std::size_t runs_max)> watch = {};
};

/// The scenario up to a moment, with other chance from there on. Each later fault is left out or delayed, and those under way end at other
/// times. The calls stay, because they are what shows the failure. Precondition: it has a plan and a schedule.
[[nodiscard]] Scenario random_ending(Scenario scenario, Time from, Random random);

/// Branches a failing run at each of the moments, which ascend, and then narrows down the one at which `wanted` became certain.
[[nodiscard]] When when_it_went_wrong(const Subject& subject, const Scenario& scenario, const Finding& wanted,
                                      const std::vector<Time>& moments, const WhenOptions& options);

}  // namespace clio::run
