#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "src/maelstrom/test.hpp"

/// Ways to make a scenario smaller. None of them runs it.
namespace clio::maelstrom {

/// Without what begins after `end`. A fault that is going on then lasts until the last operation has completed.
[[nodiscard]] Scenario cut_at(Scenario scenario, Micros end);

/// How much is kept besides the operations of a counterexample.
enum class Around : std::uint8_t {
  nothing,
  nearby,   ///< the operations on its keys from a second before one of its own
  changes,  ///< the operations on its keys that may change something
  keys,     ///< all operations on its keys
  workers   ///< all operations of its workers
};
/// `core` are places in `scenario.operations`, in ascending order. An operation that names no key counts as being on every key.
[[nodiscard]] Scenario around(Scenario scenario, const std::vector<std::size_t>& core, Around kept, Workload workload);

/// 0, the duration and every time at which something begins or ends, in ascending order.
[[nodiscard]] std::vector<Micros> moments_of(const Scenario& scenario);
/// Every gap between two moments that begins in [from, to] becomes `gap_max` at most. The order of all moments stays.
[[nodiscard]] Scenario with_shorter_gaps(Scenario scenario, Micros gap_max, Micros from, Micros to);

/// The links that cut one node off.
[[nodiscard]] std::vector<std::pair<std::size_t, std::size_t>> links_of_node(std::size_t node, std::size_t nodes);

}  // namespace clio::maelstrom
