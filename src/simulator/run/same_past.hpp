#pragma once

#include <limits>

#include "src/simulator/run/scenario.hpp"

// How far simulated runs of servers agree, so that one can go on from a snapshot of the other. The answers may be too careful, never bold.
namespace clio::run {

inline constexpr Time kAlways = std::numeric_limits<Time>::max();

/// The scenario without the settings that are known to matter only from the first operation on. A new setting stays in it, so forgetting
/// one costs a shared start, and never reuses a wrong one.
[[nodiscard]] Scenario what_the_start_uses(const Scenario& scenario);

/// Whether the simulator must follow what is synced.
[[nodiscard]] bool hits_disks(const Scenario& scenario);

/// Whether the two runs are the same until their histories begin.
[[nodiscard]] bool same_start(const Scenario& one, const Scenario& other);

/// The first moment of the history at which the two runs may differ. Precondition: same_start().
[[nodiscard]] Time same_until(const Scenario& one, const Scenario& other);

}  // namespace clio::run
