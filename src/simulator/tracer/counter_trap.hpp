#pragma once

#include <sys/prctl.h>

#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {

/// An optimisation that forbids the tracer itself to read the time stamp counter (PR_SET_TSC). Simulated programs are never allowed to read
/// the counter. If the tracer has the same setting, a context switch between the two does not change a control register, which makes a
/// ptrace stop a third cheaper in a virtual machine. While this trap is enabled, the tracer must not read any real clock. Sanitizers read
/// the clock, so the trap is disabled in sanitizer builds.
class CounterTrap {
 public:
  /// Enables or disables the trap for the lifetime of this object. The only valid nesting is CounterTrap(false) inside CounterTrap(true).
  explicit CounterTrap(bool sets) : sets_(sets) { set(sets_); }
  ~CounterTrap() { set(!sets_); }
  CounterTrap(const CounterTrap&) = delete;
  CounterTrap& operator=(const CounterTrap&) = delete;

 private:
  static void set([[maybe_unused]] bool traps) {
#ifndef CLIO_SANITIZED
    if (processor::kCounterTrapLasts) prctl(PR_SET_TSC, traps ? PR_TSC_SIGSEGV : PR_TSC_ENABLE);
#endif
  }

  bool sets_;
};

}  // namespace clio::tracer
