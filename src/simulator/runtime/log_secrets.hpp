#pragma once

#include <string>

namespace clio {

/// Hides passwords and tokens (docs/deployments.md), but not a lock's "token: 17". A line in which it hides one loses its colours.
[[nodiscard]] std::string log_line_without_passwords(const std::string& line);

}  // namespace clio
