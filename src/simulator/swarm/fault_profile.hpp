#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/faults/fault_effects.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio::run {

/// Names of a run's settings, spelt like the options of `clio record` without the leading dashes.
using SettingNames = std::set<std::string, std::less<>>;

/// The settings that a swarm may vary, in addition to the faults.
inline constexpr std::string_view kDrawnSettings[] = {"clients", "ops",         "keys",          "read-ratio", "cas-ratio",
                                                      "skew",    "rotate-keys", "think",         "bursts",     "duration",
                                                      "settle",  "liveness",    "opening-reads", "on-demand",  "rejoin"};

/// How a fault profile distributes updates over the keys. Usually all clients share a few keys. The other shapes reveal violations that
/// shared keys can hide.
enum class Shape : std::uint8_t {
  usual,
  /// Each key has one writer, so the order of its writes is known and a stale read can be recognised. With several writers, a stale read
  /// may return another client's value, and the checker often cannot tell that this value is the older one.
  one_writer,
  many_keys  ///< almost every update has its own key, so a lost update is not hidden by a later update
};

/// Unless the user sets `keys`, a fault profile for servers has at most kDrawnKeysMax keys. Shape::many_keys uses at least kManyKeys.
inline constexpr std::size_t kDrawnKeysMax = 64, kManyKeys = 300;

/// Generates the scenario's faults and workload from its seed. The settings listed in `fixed` keep their values. A second call generates
/// the same faults. Settings that affect the cluster's start-up are generated from Scenario::seed_of_start(), so runs can share a start-up.
/// Preconditions: `scenario.faults.swarm` is set and has a time scale. If `shape` is not `usual`, `fixed` must not contain "keys". All runs
/// that share a start-up must use the same shape.
void draw_profile(Scenario& scenario, const SettingNames& fixed, Shape shape = Shape::usual, std::int64_t operations_max = 300);

/// Returns fault settings that enable all of the swarm's kinds of fault at once, with default values for parameters that are not fixed.
[[nodiscard]] Faults all_faults_of(const Swarm& swarm);
[[nodiscard]] inline bool has_power_failures(const Faults& faults) {
  return faults.crash_every > 0 && faults.forgets != 0 && faults.kills < 1;
}
/// Adds an empty entry to `effects` for each enabled kind of fault, so that reports can show which faults never occurred. In a swarm, this
/// covers the faults of all profiles. Skips whole-run faults such as delay (lasting_kinds()). If `managed` is false, it also skips the
/// faults that need a membership manager, such as `leave`.
void add_asked(const Scenario& scenario, bool managed, FaultEffects& effects);
/// Returns the names of the enabled faults that have no occurrences to count, because they apply to the whole run. An example is delay.
[[nodiscard]] std::vector<std::string_view> lasting_kinds(const Faults& faults);

/// Returns a copy of `faults` that keeps only the whole-run faults, such as delay. These are the faults that a run still needs when it
/// replays an explicit fault schedule.
[[nodiscard]] Faults lasting_faults(const Faults& faults);

}  // namespace clio::run
