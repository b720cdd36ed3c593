#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "src/maelstrom/test.hpp"

/// Ways to make a scenario smaller. None of them runs it.
namespace clio::maelstrom {

/// Without what begins after `end`. A fault that is going on then lasts until the last operation has completed.
[[nodiscard]] Scenario cut_at(Scenario scenario, Micros end);

/// Without the operations before `start` and the faults that are over by then. Idle time before `start` is shortened.
[[nodiscard]] Scenario starting_at(Scenario scenario, Micros start);

/// What happened to node i happens to node i + `by`. Nothing if that node has too few workers.
[[nodiscard]] std::optional<Scenario> with_nodes_rotated(Scenario scenario, std::size_t by, const Test& test);

/// What is kept besides the operations of a counterexample. An operation that names no key counts as being on every key.
enum class Around : std::uint8_t {
  changes,  ///< the operations on its keys that may change something
  keys      ///< all operations on its keys
};
/// Keeps `core`, and the others back to the `count`-th before the end of `core`. `core` are places in `scenario.operations`, in ascending
/// order. Precondition: it is not empty.
[[nodiscard]] Scenario around(Scenario scenario, const std::vector<std::size_t>& core, Around kept, std::size_t count, Workload workload);

/// 0, the duration and every time at which something begins or ends, in ascending order.
[[nodiscard]] std::vector<Micros> moments_of(const Scenario& scenario);
/// Every gap between two moments that begins in [from, to] becomes `gap_max` at most. The order of all moments stays.
[[nodiscard]] Scenario with_shorter_gaps(Scenario scenario, Micros gap_max, Micros from, Micros to);

/// The links that cut one node off.
[[nodiscard]] std::vector<std::pair<std::size_t, std::size_t>> links_of_node(std::size_t node, std::size_t nodes);

}  // namespace clio::maelstrom
