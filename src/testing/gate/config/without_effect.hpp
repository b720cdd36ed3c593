#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/testing/gate/config/config.hpp"

namespace clio::gate {

/// Returns a warning for each part of a configuration that has no effect on any run. `cases` must have been read from `configuration`.
[[nodiscard]] std::vector<std::string> parts_without_effect(const nlohmann::ordered_json& configuration, const std::vector<Case>& cases);

}  // namespace clio::gate
