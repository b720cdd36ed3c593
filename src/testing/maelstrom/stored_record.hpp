#pragma once

#include <filesystem>
#include <string>

#include "src/simulator/run/record.hpp"
#include "src/testing/maelstrom/run.hpp"

namespace clio::maelstrom {

/// What the folder of a run of Clio's tells, which is all but its calls and faults. Its validity is that of results.json. `staleness` is a
/// bound for the history, as duration_of() reads it, or empty.
[[nodiscard]] run::RunRecord stored_record(const std::filesystem::path& folder, const std::string& staleness);

/// What a run that was just made has tested.
[[nodiscard]] run::Coverage coverage_of(const Test& test, const Run& run);

}  // namespace clio::maelstrom
