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
/// Returns a text, such as a subject's advice, without the secrets of the configuration.
[[nodiscard]] std::string without_secrets_of(std::string_view configuration, const std::string& text);
/// Names and paths identify cases and files, so Clio cannot hide parts of them. Returns one that contains a password, with *** in its
/// place.
[[nodiscard]] std::optional<std::string> name_with_secret(std::string_view configuration);
/// Reverses configuration_without_secrets() by reading the gate file `source` again. Returns `saved` if that file is gone, or has changed
/// in more than its secrets.
[[nodiscard]] std::string configuration_with_secrets(const std::string& saved, const std::string& source);
/// Returns the test of a case in the gate file `source`, with its passwords (see FindTest).
[[nodiscard]] std::optional<TestDescription> test_in_gate_file(const std::string& source, const std::string& case_name);

}  // namespace clio::gate
