#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/text/usage_error.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

/// The words of a type name such as "push|pull|poll"; none of another one.
[[nodiscard]] std::vector<std::string_view> words_of_type(std::string_view type);

/// Sets what an option asks for. Throws UsageError: "--reads is "quorm"; did you mean quorum?".
void set_asked(store::RunConfig& config, const Setting& setting, const std::string& value);
/// Throws that UsageError.
[[noreturn]] void refuse_value_of(const Setting& setting, const std::string& value, const std::string& expected);

/// "unknown option --modle; did you mean --model?" of the first option that was typed and does not exist, if one that does is near; else
/// empty.
[[nodiscard]] std::string misspelt_option(const CLI::App& command);

}  // namespace clio
