#pragma once

#include <memory>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Prepares a descriptor for passing to another process with SCM_RIGHTS. Returns the entry for SocketMessage::rights. Throws Failure.
[[nodiscard]] std::shared_ptr<Description> right_to_pass(const Call& call, int descriptor);
/// Installs a passed description in the receiving process, and returns the new descriptor. Throws Failure.
[[nodiscard]] int install_right(Call& call, const std::shared_ptr<Description>& right, bool close_on_exec);

}  // namespace clio::tracer
