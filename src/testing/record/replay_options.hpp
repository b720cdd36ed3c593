#pragma once

#include <string>

#include "src/testing/record/description.hpp"

// The command line that repeats a run with clients. It is for people and for repro.sh; Clio hands its own runs over as an Order.
namespace clio {

/// The options of `clio record`, quoted for a shell: "--server 'node {id}' --client ./client --runtime sim --seed 7". They hold the seed
/// and the settings that differ from `usual`: the defaults, or the settings of `scenario_file`, which may be empty. Passwords stay.
[[nodiscard]] std::string options_of(const TestDescription& test, const run::Scenario& usual, const std::string& scenario_file = {},
                                     Seed seed = Seed::given);
/// The same test with *** for the passwords in its commands.
[[nodiscard]] TestDescription without_passwords(TestDescription test);
/// Its scenario where nothing is set.
[[nodiscard]] run::Scenario default_scenario(const TestDescription& test);

}  // namespace clio
