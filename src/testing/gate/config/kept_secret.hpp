#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "src/testing/record/description.hpp"

namespace clio::gate {

// CI systems publish the files that a gate saves, so these files must not contain passwords from its configuration
// (src/support/text/secrets.hpp).

/// Returns the configuration text with its passwords and the values of its headers replaced by ***. Line numbers do not change.
[[nodiscard]] std::string configuration_without_secrets(std::string_view configuration);
/// Reverses that by reading the gate file `source` again. Returns `saved` if that file is gone, or has changed in more than its secrets.
[[nodiscard]] std::string configuration_with_secrets(const std::string& saved, const std::string& source);
/// Returns the test of a case in the gate file `source`, with its passwords (see FindTest).
[[nodiscard]] std::optional<TestDescription> test_in_gate_file(const std::string& source, const std::string& case_name);

}  // namespace clio::gate
