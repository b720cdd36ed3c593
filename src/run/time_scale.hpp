#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "src/run/call.hpp"
#include "src/run/fault.hpp"

namespace clio::run {

/// For a store in which nothing could be measured.
inline constexpr Time kUsualScale = kSecond;

/// A run that measures the time scale of a store.
struct Outages {
  std::vector<Fault> schedule;
  Time duration = 0;
  Time between_calls = 0;  ///< of all clients together
};

/// Stops each node in turn with a fault of this kind, and returns about how long updates then stop. If they wait for the node, it is how
/// long they stop after its return. `run` makes a run and returns its calls, or none.
[[nodiscard]] Time time_scale_of(std::size_t nodes, Fault::Kind stop, const std::function<std::vector<Invoked>(const Outages&)>& run,
                                 const Roles& roles = {});

}  // namespace clio::run
