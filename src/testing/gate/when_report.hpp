#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/run_steps.hpp"
#include "src/testing/search/when.hpp"

namespace clio::gate {

/// Returns the times from which `clio debug --when` tries random continuations of the run: the start of the run, the time `end`, and the
/// time just after each fault or response in between. If there are too many, it returns an evenly spaced selection.
[[nodiscard]] std::vector<run::Time> moments_to_branch(const std::vector<RunStep>& steps, run::Time end);

/// The result of `clio debug --when`. All times are on the history's clock.
struct WhenReport {
  std::string run;  ///< a name such as "the smallest run of seed 7"
  run::When when;
  std::vector<RunStep> steps;

  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string json() const;
  /// Inserts the plot at the top of the report.html file `page`, replacing any earlier plot. Returns false if the file is missing or is not
  /// a report. Throws std::runtime_error.
  [[nodiscard]] bool add_to_page(const std::filesystem::path& page) const;
};

}  // namespace clio::gate
