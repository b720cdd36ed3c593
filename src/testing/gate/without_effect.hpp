#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// One sentence for each part of a configuration that no run depends on. `cases` are those that were read from it.
[[nodiscard]] std::vector<std::string> parts_without_effect(const nlohmann::ordered_json& configuration, const std::vector<Case>& cases);

}  // namespace clio::gate
