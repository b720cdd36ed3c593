#pragma once

#include <limits>
#include <string_view>

#include "src/run/scenario.hpp"

// How far simulated runs of servers agree, so that one can go on from a snapshot of the other. The answers may be too careful, never bold.
namespace clio::run {

inline constexpr Time kAlways = std::numeric_limits<Time>::max();

/// The settings that the start uses, beside some members of the faults.
inline constexpr std::string_view kSettingsOfStart[] = {"nodes",        "clients", "keys",     "object",
                                                        "transactions", "settle",  "liveness", "opening-reads"};

/// Whether the simulator must follow what is synced.
[[nodiscard]] bool hits_disks(const Scenario& scenario);

/// Whether the two runs are the same until their histories begin.
[[nodiscard]] bool same_start(const Scenario& one, const Scenario& other);

/// The first moment of the history at which the two runs may differ. Precondition: same_start().
[[nodiscard]] Time same_until(const Scenario& one, const Scenario& other);

}  // namespace clio::run
