#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/maelstrom/analysis.hpp"

namespace clio::maelstrom {

struct Shrunk {
  Scenario scenario;  ///< with the test's seed it fails in the same way
  std::size_t tried = 0;
  std::string unfinished;  ///< why it may not be the smallest; empty: no operation or fault can be left out
  bool repeatable = true;  ///< false: the run did not fail again, and `scenario` is the whole run's
};

/// Leaves out operations and faults for as long as the run fails like `finding`. SIGINT and SIGTERM end it where it is. Precondition: the
/// test is simulated, and `finding` is one of its run's.
[[nodiscard]] Shrunk shrink(const Test& test, const Run& run, const Finding& finding, std::chrono::milliseconds limit);

/// A run and why it is not valid.
struct Attempt {
  Run run;
  std::vector<Finding> findings;
};
/// The same with another way to make a run.
[[nodiscard]] Shrunk shrink(const Test& test, const Run& run, const Finding& finding, std::chrono::milliseconds limit,
                            const std::function<Attempt(const Scenario&)>& attempt);

/// The file for --scenario (docs/formats/maelstrom-scenario.md). It names nodes, so it needs the test.
[[nodiscard]] std::string scenario_text(const Scenario& scenario, const Test& test);
/// The error names the line or the member, what was found and what was expected.
[[nodiscard]] Result<Scenario, std::string> read_scenario(std::string_view text, const Test& test);

}  // namespace clio::maelstrom
