#pragma once

#include <memory>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// What travels in a message for this descriptor (SCM_RIGHTS). Throws Failure.
[[nodiscard]] std::shared_ptr<Description> right_to_pass(const Call& call, int descriptor);
/// Gives it to the receiver, and returns its number there. Throws Failure.
[[nodiscard]] int install_right(Call& call, const std::shared_ptr<Description>& right, bool close_on_exec);

}  // namespace clio::tracer
