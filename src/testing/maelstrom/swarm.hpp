#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The options that a swarm generates from the seed, unless the user passes them.
inline constexpr std::string_view kDrawnOptions[] = {"--concurrency", "--time-limit",     "--rate",
                                                     "--key-count",   "--max-txn-length", "--max-writes-per-key",
                                                     "--topology",    "--latency",        "--latency-dist"};

/// Parses a --nemesis list that contains "swarm". Returns an error message if the list is invalid.
[[nodiscard]] Result<run::Swarm, std::string> swarm_of_nodes(std::string_view list);

/// Returns a copy of the test with the given seed. If the test has a swarm, the options in kDrawnOptions that the user did not pass are
/// generated from that seed.
[[nodiscard]] Test with_seed(Test test, std::uint64_t seed);

/// True if the test's seed runs episodes (src/simulator/swarm/episodes.hpp) instead of a fault profile. The odd seeds do so if the nodes
/// claim a model that episodes test.
[[nodiscard]] bool has_episodes(const Test& test);
/// If the test's seed has episodes and the test has no scenario, returns a copy whose scenario consists of them. Otherwise returns the
/// test.
[[nodiscard]] Test with_episodes(Test test);

/// Returns the fault profile that the test's swarm generates from the seed. The profile's faults end before the test's time limit. Without
/// a swarm, the profile has no faults.
[[nodiscard]] Scenario profile_of(const Test& test);
/// Generates the fault schedule for a fault profile.
[[nodiscard]] std::vector<Fault> schedule_of(const Scenario& profile);

/// Measures the swarm's time scale (the failover time) in one or two runs; see src/simulator/scenario/time_scale.hpp.
[[nodiscard]] Micros time_scale_of(Test test);

}  // namespace clio::maelstrom
