#pragma once

#include <cstddef>
#include <optional>

#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// What came of single-stepping a thread.
struct Probed {
  /// If it is not 0, the thread goes round a cycle of so many instructions, which only another thread can end. It then stands at a point
  /// of the cycle that does not depend on where it was stopped, nor on how long it had spun.
  std::size_t cycle = 0;
  std::optional<int> status = {};  ///< of waitpid(2), if a step ended in a signal or a system call
};

/// Looks for two rounds of a cycle within so many instructions. The thread must not stand at a system call that it has yet to make.
[[nodiscard]] Probed probe_for_spin(Tracee& tracee, std::size_t steps, const Breakpoints& breakpoints);

/// Returns the wait status if the thread has stopped for another reason than the step. Precondition: processor::can_step().
[[nodiscard]] std::optional<int> step_once(Tracee& tracee);

}  // namespace clio::tracer
