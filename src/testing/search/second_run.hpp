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
  std::string difference;  ///< the result of first_difference()
};
/// Repeats the run that is stored in `first.folder`, and compares the two runs. If they are identical, the second run's trace is moved to
/// `first.folder`. The runs are not compared if the second run is stopped early.
[[nodiscard]] SecondRun run_again(const Subject& subject, const Scenario& scenario, const Site& first);

/// Compares the histories, logs and traces in the directories of two runs. Traces are compared only if the first run has one. Returns a
/// description of the difference with the earliest virtual time: its file, line and time, and the text in each run. Returns an empty string
/// if the runs are identical.
[[nodiscard]] std::string first_difference(const std::filesystem::path& first, const std::filesystem::path& second, const RunFiles& names);

}  // namespace clio::run
