#pragma once

#include "src/testing/gate/results/result.hpp"

namespace clio::gate {

/// Hides the secrets in a base's configuration. An earlier release may have hidden fewer, and the comparison quotes what differs.
[[nodiscard]] GateResult without_secrets(GateResult base, const Config& config);

}  // namespace clio::gate
