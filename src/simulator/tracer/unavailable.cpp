// Stands in for the library where that cannot be built.
#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the real one keeps its options
std::unique_ptr<Simulator> Simulator::make(Options /*options*/) {
  throw Error("this build of Clio has no simulator: the simulator requires Linux on x86-64 or arm64, and libseccomp at build time");
}

}  // namespace clio::tracer
