#pragma once

#include <cstddef>
#include <string>

#include "src/testing/gate/result.hpp"

namespace clio::gate {

/// For a terminal: the verdict of a gate that has passed, what it has tested and what not, and what to do next.
[[nodiscard]] std::string passed_gate_text(const GateResult& result, const Rerun& rerun, std::size_t width, const Palette& palette);

}  // namespace clio::gate
