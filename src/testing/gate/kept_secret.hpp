#pragma once

#include <string>
#include <string_view>

namespace clio::gate {

// A gate's evidence is published by CI systems, so it holds no password of a subject's command (src/support/text/secrets.hpp).

/// The text of a configuration with *** for the passwords in its commands. Everything else stays on its line.
[[nodiscard]] std::string configuration_without_secrets(std::string_view configuration);

}  // namespace clio::gate
