#pragma once

#include <cstddef>
#include <optional>

#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// The result of single-stepping a thread.
struct Probed {
  /// The number of instructions in the loop in which the thread is spinning, or 0 if it is not spinning. Only another thread can end such a
  /// loop. For determinism, the thread is left at a fixed point in the loop, regardless of where and when it was interrupted.
  std::size_t cycle = 0;
  std::optional<int> status = {};  ///< the wait status, if a step ended in a signal or a system call
};

/// Checks whether the thread is spinning: single-steps it, looking for two identical iterations of a loop within `steps` instructions.
/// Precondition: the thread is not stopped before a pending system call.
[[nodiscard]] Probed probe_for_spin(Tracee& tracee, std::size_t steps, const Breakpoints& breakpoints);

/// Executes one instruction. Returns the wait status if the thread stopped for another reason. Precondition: processor::can_step().
[[nodiscard]] std::optional<int> step_once(Tracee& tracee);

}  // namespace clio::tracer
