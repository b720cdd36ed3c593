#include "src/simulator/tracer/description.hpp"

#include <unistd.h>

#include <cerrno>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

Outcome Description::read(Call& /*call*/, const Buffers& /*into*/) { return fail(EINVAL); }

Outcome Description::write(Call& /*call*/, const Buffers& /*from*/) { return fail(EINVAL); }

bool is_open(const Call& call, int descriptor) {
  if (descriptor < 0) return false;
  return call.descriptors().contains(descriptor) || ::access(call.path_of(descriptor).c_str(), F_OK) == 0 || errno != ENOENT;
}

}  // namespace clio::tracer
