#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/run_steps.hpp"
#include "src/testing/search/when.hpp"

namespace clio::gate {

/// The moments worth a branch: the beginning, right after faults and answers up to `end`, and that end.
[[nodiscard]] std::vector<run::Time> moments_to_branch(const std::vector<RunStep>& steps, run::Time end);

/// What `clio debug --when` has found. All times are on the history's clock.
struct WhenReport {
  std::string run;  ///< "the smallest run of seed 7"
  run::When when;
  std::vector<RunStep> steps;

  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string json() const;
  /// Puts the plot at the top of a report.html, in the place of an earlier one. False if there is no such page. Throws std::runtime_error.
  [[nodiscard]] bool add_to_page(const std::filesystem::path& page) const;
};

}  // namespace clio::gate
