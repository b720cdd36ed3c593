#pragma once

#include <cstddef>
#include <string>

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

/// Returns terminal output for a passing gate: the verdict, what was and was not tested, and what to do next.
[[nodiscard]] std::string passed_gate_text(const GateResult& result, const Rerun& rerun, std::size_t width, const Palette& palette);

}  // namespace clio::gate
