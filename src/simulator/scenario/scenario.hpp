#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/scenario/cluster.hpp"
#include "src/simulator/scenario/date.hpp"
#include "src/simulator/scenario/faults.hpp"
#include "src/simulator/scenario/workload.hpp"

namespace clio::run {

/// A server file can define `choices`: named placeholders with several possible values. This maps each name to the value that a run uses. A
/// choice that is not in the map uses its first value.
using Choices = std::map<std::string, std::string>;

/// Makes a run switch to a different seed at time `at` of the history. The seed affects thread scheduling, and message delays and losses.
struct Reseed {
  Time at = 0;
  std::uint64_t seed = 0;

  friend bool operator==(const Reseed&, const Reseed&) = default;
};

/// Makes a run stop after `rounds` rounds (rounds.hpp), with the faults and workload that a swarm generates from `profile_seed`. Shrinking
/// uses this to find a shorter failing run.
struct FewerRounds {
  std::uint64_t profile_seed = 0;
  std::size_t rounds = 0;

  friend bool operator==(const FewerRounds&, const FewerRounds&) = default;
};

/// The Scenario::recovery_limit that simulated servers get before Clio calls a slow recovery a bug, unless the user has set a limit.
inline constexpr Time kLongestRecovery = 300 * kSecond;

/// All inputs of a run, except for the system under test. In a simulator, the same scenario produces byte-identical output.
struct Scenario {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  Roles roles = {};  ///< if not empty, the node counts of the roles must add up to `nodes`
  Workload workload = {};
  Faults faults = {};                   ///< the settings for message, clock and disk faults, and for generating `schedule`
  Time duration = 1500 * kMillisecond;  ///< faults end at this time, or earlier if all operations have finished
  Time deadline = 400 * kMillisecond;   ///< a client abandons an operation after this long
  Time settle = 200 * kMillisecond;     ///< the pause between the end of the plan and the final reads
  Time liveness = 5 * kSecond;          ///< after the faults have ended, all requests must get a response within this time
  Time recovery_limit = 0;       ///< for servers: replaces `liveness` after the faults if it is longer, and changes nothing before then
  Time warm_up = 0;              ///< for servers: the pause between their start and the opening reads
  bool majority_serves = false;  ///< if true, check that a majority accepts an update within `liveness` while a minority is partitioned
  bool rejoin = false;           ///< if true, check at the end that every node has rejoined the cluster (docs/assertions.md)

  std::optional<Plan> plan = {};                    ///< if not set, generated from the seed and `workload`
  std::optional<std::vector<Fault>> schedule = {};  ///< sorted by time; if not set, generated from the seed and `faults`
  std::optional<Choices> choices = {};              ///< if not set, chosen by the seed

  /// For servers: the seed that is used instead of `seed` until the history begins. Runs with the same value start their clusters
  /// identically, so they can share one start-up.
  std::optional<std::uint64_t> start_seed = {};
  std::optional<Reseed> reseed = {};
  std::optional<FewerRounds> fewer_rounds = {};
  Date date = kUsualDate;                 ///< the wall-clock time at which simulated servers and clients start
  std::optional<std::size_t> cores = {};  ///< the cores per host, if not the default; 0: one core, and simple timing

  bool trace = false;  ///< whether to record a trace; this does not affect the run

  [[nodiscard]] Cluster cluster() const { return {nodes, roles}; }
  [[nodiscard]] Time time_to_recover() const { return std::max(liveness, recovery_limit); }
  [[nodiscard]] bool plays_rounds() const { return faults.rounds && !schedule; }
  /// True if a round or a hold may keep messages waiting until it ends.
  [[nodiscard]] bool queues_messages() const {
    const auto queues = [](const Fault& fault) {
      return fault.kind == Fault::Kind::round || (fault.kind == Fault::Kind::hold && fault.amount == 0);
    };
    return schedule ? std::ranges::any_of(*schedule, queues) : faults.rounds.has_value();
  }
  [[nodiscard]] bool calls_on_demand() const { return plays_rounds() && workload.on_demand && !plan; }
  [[nodiscard]] std::uint64_t seed_of_start() const { return start_seed.value_or(seed); }
  /// Returns the number of cores per simulated host. Race conditions need several cores, but more cores slow down Go and Java. So the
  /// default is one core. It is three cores for every third seed_of_start(), and for every run with the `threads` fault.
  [[nodiscard]] std::size_t cores_of_hosts() const { return cores.value_or(faults.preempts != 0 || seed_of_start() % 3 == 1 ? 3 : 1); }
  friend bool operator==(const Scenario&, const Scenario&) = default;
};

}  // namespace clio::run
