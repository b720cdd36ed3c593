#pragma once

#include <filesystem>
#include <string>

#include "src/testing/search/subject.hpp"

namespace clio::run {

/// When a run is repeated, the second run is stored in this subdirectory of the first run's directory. The subdirectory is kept only if the
/// two runs differ.
inline constexpr const char* kSecondRun = "again";

struct SecondRun {
  RunRecord record;
  std::string difference;  ///< describes where the two runs first differ; empty if they are identical
};
/// Repeats the run that is stored in `first.folder`, and compares the two runs. The second run always records a trace. If the runs are
/// identical, this trace is moved to `first.folder`, which may have none yet. If the second run is stopped early, nothing is compared.
[[nodiscard]] SecondRun run_again(const Subject& subject, const Scenario& scenario, const Site& first);

/// Describes the earliest difference between two runs: its file, line and virtual time, and the text in each run. Returns an empty string
/// if the runs are identical. It compares the histories and logs in the two directories, and the traces if the first run has one.
[[nodiscard]] std::string first_difference(const std::filesystem::path& first, const std::filesystem::path& second, const RunFiles& names);

}  // namespace clio::run
