#pragma once

#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The file for --scenario (docs/formats/maelstrom-scenario.md). It names nodes, so it needs the test.
[[nodiscard]] std::string scenario_text(const Scenario& scenario, const Test& test);
/// The error names the line or the member, what was found and what was expected.
[[nodiscard]] Result<Scenario, std::string> read_scenario(std::string_view text, const Test& test);

}  // namespace clio::maelstrom
