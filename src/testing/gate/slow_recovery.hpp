#pragma once

#include "checker/history/warning.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::gate {

/// The code of the remark on a run that passed only because Clio waited longer.
inline constexpr const char* kSlowRecovery = "slow-recovery";
[[nodiscard]] Warning slow_recovery_remark();

/// If the run has failed only because the servers had not recovered in time, and the user has set no limit, repeats it with
/// run::kLongestRecovery. Returns true if the servers then recover. Otherwise the failure stands, and gets a remark about the second run.
[[nodiscard]] bool recovers_later(Run& run, run::Scenario scenario, const Case& one, const Config& config, run::Site site);

}  // namespace clio::gate
