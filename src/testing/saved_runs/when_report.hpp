#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/saved_runs/run_steps.hpp"
#include "src/testing/search/when.hpp"

namespace clio {

/// `clio debug --when` replays a failing run up to some time, and then varies the faults at random to see whether it still fails. This
/// function returns the times to try. The first is the start of the run, and the last is just after the failure at `end`. In between, there
/// is one just after each step that is a fault, a healing, a node exit or a response. If there are too many times, the function returns an
/// evenly spaced selection.
[[nodiscard]] std::vector<run::Time> moments_to_branch(const std::vector<RunStep>& steps, run::Time end);

/// The result of `clio debug --when`, which estimates when a failure became inevitable. All times are on the history's clock.
struct WhenReport {
  std::string run;  ///< a name such as "the smallest run of seed 7"
  run::When when;
  std::vector<RunStep> steps;

  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string json() const;
  /// Inserts a plot of `when` at the top of the report.html file `page`, replacing any earlier plot. Returns false if the file is missing
  /// or is not a report. Throws std::runtime_error.
  [[nodiscard]] bool add_to_page(const std::filesystem::path& page) const;
};

}  // namespace clio
