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

/// Names of settings, as `clio record` spells them.
using SettingNames = std::set<std::string, std::less<>>;

/// The settings that a swarm may vary, in addition to the faults.
inline constexpr std::string_view kDrawnSettings[] = {"clients", "ops",         "keys",          "read-ratio", "cas-ratio",
                                                      "skew",    "rotate-keys", "think",         "bursts",     "duration",
                                                      "settle",  "liveness",    "opening-reads", "on-demand",  "rejoin"};

/// How a fault profile distributes updates over the keys. Violations of some models almost never appear if clients share a few keys.
enum class Shape : std::uint8_t {
  usual,
  one_writer,  ///< each key has one writer, so a stale read cannot be mistaken for a read of another client's write
  many_keys    ///< almost every update has its own key, so a lost update is not hidden by a later update
};

/// The maximum number of keys in a fault profile for servers, unless the user sets the number. Shape::many_keys uses kManyKeys instead.
inline constexpr std::size_t kDrawnKeysMax = 64, kManyKeys = 300;

/// Generates the faults and the workload from the scenario's seed. Settings that are listed in `fixed` keep their values.
/// `scenario.faults.swarm` is kept, so a second call generates the same faults. Runs with the same Scenario::start_seed start their
/// clusters identically.
/// Preconditions: the faults have a swarm with a time scale. If `shape` is not `usual`, `fixed` must not contain "keys". All runs that
/// share a cluster start must use the same shape.
void draw_world(Scenario& scenario, const SettingNames& fixed, Shape shape = Shape::usual, std::int64_t operations_max = 300);

/// Returns fault settings that enable every kind of fault in the swarm, each at its default rate.
[[nodiscard]] Faults all_faults_of(const Swarm& swarm);
[[nodiscard]] inline bool has_power_failures(const Faults& faults) {
  return faults.crash_every > 0 && faults.forgets != 0 && faults.kills < 1;
}
/// Adds an entry to `effects` for each kind of fault that may occur in this run, or in another fault profile of its swarm. Kinds whose
/// occurrences are not counted get no entry. If `managed` is false, the faults that need a membership manager get no entry either.
void add_asked(const Scenario& scenario, bool managed, FaultEffects& effects);
/// Returns the names of the enabled faults that apply to the whole run, such as delay, and whose occurrences are therefore not counted.
[[nodiscard]] std::vector<std::string_view> lasting_kinds(const Faults& faults);

/// Returns a copy with only the faults that apply to the whole run, such as delay. These take effect even if a scenario lists its other
/// faults explicitly.
[[nodiscard]] Faults lasting_faults(const Faults& faults);

}  // namespace clio::run
