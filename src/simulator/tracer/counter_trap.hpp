#pragma once

#include <sys/prctl.h>

#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {

/// Disables the CPU's time stamp counter for the tracer (PR_SET_TSC), as an optimisation. Simulated programs already run with the counter
/// disabled, so Linux then need not toggle it at each switch between a program and the tracer. This makes ptrace stops a third cheaper in a
/// virtual machine.
/// While the counter is disabled, the tracer must not read any real clock. The class does nothing in sanitizer builds, because sanitizers
/// read clocks.
class CounterTrap {
 public:
  /// CounterTrap(true) disables the counter for the lifetime of the object. CounterTrap(false) temporarily enables it again, and is valid
  /// only inside a CounterTrap(true). No other nesting is allowed.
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
