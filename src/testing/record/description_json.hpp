#pragma once

#include <nlohmann/json_fwd.hpp>

#include "src/testing/record/description.hpp"

// The description of one run's test, as a child process receives it and as a saved run stores it (docs/formats/saved-run.md).
namespace clio {

/// The result has no seed-dependent lists and no fault profile, which the reader generates from the seed. Passwords are not hidden.
[[nodiscard]] nlohmann::json description_json(const TestDescription& test);
/// Missing fields and settings get their defaults. Reads the server file, if the test has one. Throws UsageError and JSON's exceptions.
[[nodiscard]] TestDescription description_in(const nlohmann::json& json);

}  // namespace clio
