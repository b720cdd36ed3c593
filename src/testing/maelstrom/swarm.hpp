#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The options that a swarm draws unless they are given.
inline constexpr std::string_view kDrawnOptions[] = {"--concurrency", "--time-limit",     "--rate",
                                                     "--key-count",   "--max-txn-length", "--max-writes-per-key",
                                                     "--topology",    "--latency",        "--latency-dist"};

/// Reads a list of --nemesis that has "swarm". The error says what was expected.
[[nodiscard]] Result<run::Swarm, std::string> swarm_of_nodes(std::string_view list);

/// The test under this seed, with the options that its swarm draws.
[[nodiscard]] Test with_seed(Test test, std::uint64_t seed);

/// The faults of the test's swarm; without one it has none. They end before the time limit.
[[nodiscard]] Scenario world_of(const Test& test);
/// The schedule that a world draws.
[[nodiscard]] std::vector<Fault> schedule_of(const Scenario& world);

/// Makes one or two runs, as src/simulator/run/time_scale.hpp says.
[[nodiscard]] Micros time_scale_of(Test test);

}  // namespace clio::maelstrom
