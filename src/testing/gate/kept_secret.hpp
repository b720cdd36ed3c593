#pragma once

#include <string>
#include <string_view>

namespace clio::gate {

// CI systems publish the files that a gate saves, so these files must not contain passwords from a subject's command
// (src/support/text/secrets.hpp).

/// Returns the configuration text with the passwords in its commands replaced by ***. Line numbers do not change.
[[nodiscard]] std::string configuration_without_secrets(std::string_view configuration);

}  // namespace clio::gate
