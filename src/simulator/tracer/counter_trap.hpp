#pragma once

#include <sys/prctl.h>

#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {

/// Programs may not read the time stamp counter. While a trap is set, the tracer may not either, nor any real clock. In a virtual machine
/// a stop then costs a third less, because no switch between them has to change a control register. Sanitizers read the clock.
class CounterTrap {
 public:
  /// Sets the trap or lifts it, for as long as this lives. They nest only as one that lifts inside one that sets.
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
