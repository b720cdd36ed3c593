#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/testing/gate/config/config.hpp"

namespace clio::gate {

/// Adds a warning to `config` for each part of its `configuration` that has no effect on any run. A part that asks for faults, a workload
/// or a check is also added to Config::untested.
void note_parts_without_effect(const nlohmann::ordered_json& configuration, Config& config);

}  // namespace clio::gate
