#pragma once

#include <vector>

#include "src/simulator/scenario/scenario.hpp"

namespace clio::run {

/// The operations and faults of a run that consists of episodes. In an episode, the clients make a chain of writes, each of which depends
/// on the one before. One write is hidden from one node, which then reads the chain, newest first.
struct Episodes {
  Plan plan;                    ///< only reads and writes; session i begins at node i
  std::vector<Fault> schedule;  ///< sorted by time
  Time duration = 0;
};

/// Returns the nodes that take part in episodes: the largest role that faults may target. Its size is 0 if there is no such role.
[[nodiscard]] Cluster::Group nodes_of_episodes(const Cluster& cluster);
/// True if the scenario has at least two such nodes, two sessions and two keys, and single operations on registers, lists or sets.
[[nodiscard]] bool suits_episodes(const Scenario& scenario);

/// Generates episodes from the seed, until the workload's operations or the duration are used up. A second call with Scenario::duration set
/// to Episodes::duration returns the same. Preconditions: suits_episodes(), and `scenario.faults.episodes` is set.
[[nodiscard]] Episodes draw_episodes(const Scenario& scenario);

/// Returns the scenario's plan, or else generates it: from episodes if the run has them, and otherwise from the workload and `stream`.
[[nodiscard]] Plan plan_of(const Scenario& scenario, std::uint64_t stream);

}  // namespace clio::run
