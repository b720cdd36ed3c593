#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/fault_effects.hpp"
#include "src/simulator/run/scenario.hpp"

namespace clio::run {

/// Names of settings, as `clio record` has them.
using SettingNames = std::set<std::string, std::less<>>;

/// The settings that a swarm may change, beside the faults.
inline constexpr std::string_view kDrawnSettings[] = {"clients", "ops",         "keys",          "read-ratio", "cas-ratio",
                                                      "skew",    "rotate-keys", "think",         "bursts",     "duration",
                                                      "settle",  "liveness",    "opening-reads", "on-demand",  "rejoin"};

/// How a world spreads its updates over the keys. Some models can hardly fail on a few shared keys.
enum class Shape : std::uint8_t {
  usual,
  one_writer,  ///< each key has one writer, so no other client's value explains a stale read
  many_keys    ///< nearly each update has a key of its own, so no other update explains a final read
};

/// No world of servers has more keys, unless they are given. The second is for Shape::many_keys.
inline constexpr std::size_t kDrawnKeysMax = 64, kManyKeys = 300;

/// Draws the faults and the workload from the scenario's seed, but no setting that is `fixed`. The swarm stays among the faults, and
/// drawing again gives the same faults. Runs with one start seed get one start. Precondition: the faults have a swarm with a scale.
/// A shape other than the usual one needs the keys to be drawn, and must be the same for all runs of a start.
void draw_world(Scenario& scenario, const SettingNames& fixed, Shape shape = Shape::usual, std::int64_t operations_max = 300);

/// Every kind of the swarm, each at its usual pace.
[[nodiscard]] Faults all_faults_of(const Swarm& swarm);
[[nodiscard]] inline bool has_power_failures(const Faults& faults) {
  return faults.crash_every > 0 && faults.forgets != 0 && faults.kills < 1;
}
/// Gives an entry to each kind whose effects are counted, if this run or another world of its swarm may have it. `managed` is as for
/// draw_schedule().
void add_asked(const Scenario& scenario, bool managed, FaultEffects& effects);
/// The names of the other kinds that these faults have. They act on the whole run, as delay does.
[[nodiscard]] std::vector<std::string_view> lasting_kinds(const Faults& faults);

/// The faults of a world for a scenario that lists its schedule: only what happens to every message, clock and disk.
[[nodiscard]] Faults lasting_faults(const Faults& faults);

}  // namespace clio::run
