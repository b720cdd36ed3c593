#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

/// An assertion that stays on in release builds. A broken one ends the run without a verdict, so no program is blamed for it.
inline void invariant(bool holds, const char* rule) {
  if (!holds) throw Error(std::string("internal error of the simulator, which expects that ") + rule);
}

}  // namespace clio::tracer
