#pragma once

#include <filesystem>

#include "src/testing/gate/replay_plan.hpp"

namespace clio::gate {

/// Reads the plan of a run that was saved by one of the releases 0.3.0 to 0.7.0. Throws UsageError.
[[nodiscard]] ReplayPlan plan_in_released_script(const std::filesystem::path& folder);

}  // namespace clio::gate
