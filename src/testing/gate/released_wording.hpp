#pragma once

#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// Returns a copy of the finding with the wording that Clio 0.6 used, because users' `known` entries may still quote that wording.
[[nodiscard]] run::Finding with_released_wording(run::Finding finding);

}  // namespace clio::gate
