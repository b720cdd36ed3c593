#pragma once

#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// Returns the text of a --scenario file (docs/formats/maelstrom-scenario.md). `test` provides the names of the nodes.
[[nodiscard]] std::string scenario_text(const Scenario& scenario, const Test& test);
/// Parses a --scenario file. The error gives the line or the field, what was found and what was expected.
[[nodiscard]] Result<Scenario, std::string> read_scenario(std::string_view text, const Test& test);

}  // namespace clio::maelstrom
