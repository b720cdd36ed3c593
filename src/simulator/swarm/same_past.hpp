#pragma once

#include <limits>

#include "src/simulator/scenario/scenario.hpp"

// Determines up to which time two simulated runs of servers are identical, so that one run can resume from a snapshot of the other. The
// results are conservative: they may report a difference that does not exist, but never miss a real difference.
namespace clio::run {

inline constexpr Time kAlways = std::numeric_limits<Time>::max();

/// Returns a copy of the scenario in which the settings that cannot affect the cluster's start-up are reset. Two runs can share a start-up
/// if their copies are equal. If you add such a setting to Scenario, reset it here, or fewer runs will share a start-up.
[[nodiscard]] Scenario what_the_start_uses(const Scenario& scenario);

/// True if the scenario may have disk faults or power failures, so that the simulator must track which data has been synced.
[[nodiscard]] bool hits_disks(const Scenario& scenario);

/// True if the two runs are identical until their histories begin.
[[nodiscard]] bool same_start(const Scenario& one, const Scenario& other);

/// Returns the earliest time in the history at which the two runs may differ. Precondition: same_start().
[[nodiscard]] Time same_until(const Scenario& one, const Scenario& other);

}  // namespace clio::run
