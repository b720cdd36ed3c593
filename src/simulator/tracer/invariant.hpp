#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

/// An assertion that is also checked in release builds. A failure ends the run without a verdict, so the tested program is not blamed.
inline void invariant(bool holds, const char* rule) {
  if (!holds) throw Error(std::string("internal error in the simulator: this invariant does not hold: ") + rule);
}

}  // namespace clio::tracer
