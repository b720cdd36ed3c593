#pragma once

#include <cstdint>
#include <string>

#include "src/testing/record/description.hpp"

namespace clio {

/// Returns the shell command that executes a run of the test, with run::kClio in place of the program. The run is generated from `seed`,
/// unless `scenario` names a file. The command writes Subject::Traits::files into the existing directory `folder`, and a RunRecord into
/// `record`, if these are not empty. All three paths must be quoted for the shell.
[[nodiscard]] std::string replay_command(const TestDescription& test, std::uint64_t seed, const std::string& scenario,
                                         const std::string& folder, const std::string& record = "");

}  // namespace clio
