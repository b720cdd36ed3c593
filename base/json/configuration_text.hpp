#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"

namespace clio {

/// Reads a configuration file and returns its text as UTF-8, even if it was saved as UTF-16 or UTF-32. On failure, returns an error message
/// that begins with the path.
[[nodiscard]] Result<std::string, std::string> configuration_text(const std::string& path);

/// Returns a message such as "line 3: the text is not valid JSON: column 5: found ...", or nullopt if the text is valid JSON.
[[nodiscard]] std::optional<std::string> json_fault(std::string_view text);

}  // namespace clio
