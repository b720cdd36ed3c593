#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/run/cluster.hpp"
#include "src/simulator/run/date.hpp"
#include "src/simulator/run/faults.hpp"
#include "src/simulator/run/workload.hpp"

namespace clio::run {

/// Values of the choices in a server file, by name. One that is missing has its first value.
using Choices = std::map<std::string, std::string>;

/// From a moment of the history on, another seed decides the order of threads and the fate of messages.
struct Reseed {
  Time at = 0;
  std::uint64_t seed = 0;

  friend bool operator==(const Reseed&, const Reseed&) = default;
};

/// Says that a run has the world of another seed, and plays only so many rounds. Shrinking tries such runs.
struct FewerRounds {
  std::uint64_t world_seed = 0;
  std::size_t rounds = 0;

  friend bool operator==(const FewerRounds&, const FewerRounds&) = default;
};

/// Everything that decides a run, apart from what is run. In a simulator, the same scenario gives the same bytes.
struct Scenario {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  Roles roles = {};  ///< if there are any, they have `nodes` nodes in all
  Workload workload = {};
  Faults faults = {};                   ///< what happens to single messages, clocks and disks, and how a schedule is drawn
  Time duration = 1500 * kMillisecond;  ///< faults end then, or earlier, when all calls are over
  Time deadline = 400 * kMillisecond;   ///< a client gives a call up after so long
  Time settle = 200 * kMillisecond;     ///< between the end of the plan and the final reads
  Time liveness = 5 * kSecond;          ///< after faults have ended, everything must be answered within this
  bool majority_serves = false;         ///< before they end, a connected majority must take an update within `liveness`
  bool rejoin = false;                  ///< at the end, each majority must do so while the other nodes are paused

  std::optional<Plan> plan = {};                    ///< nothing: the seed draws it from `workload`
  std::optional<std::vector<Fault>> schedule = {};  ///< by time; nothing: the seed draws it from `faults`
  std::optional<Choices> choices = {};              ///< nothing: the seed draws them

  /// Of servers: the seed that decides the run until its history begins, if that is not `seed`. Runs that share it can share a start.
  std::optional<std::uint64_t> start_seed = {};
  std::optional<Reseed> reseed = {};
  std::optional<FewerRounds> fewer_rounds = {};
  Date date = kUsualDate;                 ///< what the wall clocks of simulated servers and clients show at their start
  std::optional<std::size_t> cores = {};  ///< of each simulated host; 0: one, as in version 0.6; nothing: see cores_of_hosts()

  bool trace = false;  ///< whether the trace is kept, which changes nothing else

  [[nodiscard]] Cluster cluster() const { return {nodes, roles}; }
  [[nodiscard]] bool plays_rounds() const { return faults.rounds && !schedule; }
  [[nodiscard]] bool calls_on_demand() const { return plays_rounds() && workload.on_demand && !plan; }
  [[nodiscard]] std::uint64_t seed_of_start() const { return start_seed.value_or(seed); }
  /// Races need several workers, but these make the runtimes of Go and Java slower. So two cluster starts in three have one core.
  [[nodiscard]] std::size_t cores_of_hosts() const { return cores.value_or(faults.preempts != 0 || seed_of_start() % 3 == 1 ? 3 : 1); }
  friend bool operator==(const Scenario&, const Scenario&) = default;
};

}  // namespace clio::run
