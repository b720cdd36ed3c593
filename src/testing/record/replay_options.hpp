#pragma once

#include <string>

#include "src/testing/record/description.hpp"

// Builds the `clio record` command that reproduces a run of servers, for users and for `clio replay`.
namespace clio {

/// Returns the options of `clio record`, quoted for a shell: "--server 'node {id}' --client ./client --runtime sim --seed 7". The options
/// include the seed, and each setting that differs from `usual`. `usual` must be the scenario stored in `scenario_file`, or the default
/// scenario if `scenario_file` is empty. Passwords are not hidden.
[[nodiscard]] std::string options_of(const TestDescription& test, run::Scenario usual, const std::string& scenario_file = {},
                                     Seed seed = Seed::given);
/// Returns the default scenario for this kind of test.
[[nodiscard]] run::Scenario default_scenario(const TestDescription& test);

}  // namespace clio
