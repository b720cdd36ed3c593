#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/text/usage_error.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

/// Returns the values that an option accepts, given its placeholder in --help, such as "push|pull|poll". Empty if `type` has no '|'.
[[nodiscard]] std::vector<std::string_view> words_of_type(std::string_view type);

/// Applies an option's value to `config`. Throws UsageError for a bad value: "--reads is "quorm"; did you mean quorum?".
void set_asked(store::RunConfig& config, const Setting& setting, const std::string& value);
/// Throws a UsageError for a bad value of `setting`, with the same message as set_asked().
[[noreturn]] void refuse_value_of(const Setting& setting, const std::string& value, const std::string& expected);

/// Returns "unknown option --modle; did you mean --model?" for the first unknown option that resembles an existing one. Empty if there is
/// no such option.
[[nodiscard]] std::string misspelt_option(const CLI::App& command);

}  // namespace clio
