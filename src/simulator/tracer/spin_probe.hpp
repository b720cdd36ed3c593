#pragma once

#include <cstddef>
#include <optional>

#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// The result of single-stepping a thread.
struct Probed {
  /// The length of the thread's spin loop in instructions, or 0 if it is not spinning. Only another thread can end a spin loop. For
  /// determinism, the probe always leaves the thread at the same instruction of the loop.
  std::size_t cycle = 0;
  std::optional<int> status = {};  ///< the wait status, if a step ended in a signal or a system call
};

/// Checks whether the thread is spinning: single-steps it, looking for two identical iterations of a loop within `steps` instructions.
/// Precondition: tracee.is_before_call() is false.
[[nodiscard]] Probed probe_for_spin(Tracee& tracee, std::size_t steps, const Breakpoints& breakpoints);

/// Executes one instruction. Returns the wait status if the thread stopped for another reason. Precondition: processor::can_step().
[[nodiscard]] std::optional<int> step_once(Tracee& tracee);

}  // namespace clio::tracer
