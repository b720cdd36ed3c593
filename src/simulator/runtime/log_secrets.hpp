#pragma once

#include <string>

namespace clio {

/// Returns the line with passwords and access tokens hidden (docs/deployments.md). A lock's fencing token, as in "token: 17", stays
/// visible. If anything is hidden, colour codes are removed too.
[[nodiscard]] std::string log_line_without_passwords(const std::string& line);

}  // namespace clio
