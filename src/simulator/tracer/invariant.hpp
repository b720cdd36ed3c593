#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

/// An assertion that is also checked in release builds. If it fails, it throws Error, which ends the run without a verdict instead of
/// blaming the tested program.
inline void invariant(bool holds, const char* rule) {
  if (!holds) throw Error(std::string("internal error in the simulator: this invariant does not hold: ") + rule);
}

}  // namespace clio::tracer
