#pragma once

#include <filesystem>
#include <string>

#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The folder of a second run, below that of the first. It stays only if the two differ.
inline constexpr const char* kSecondRun = "again";

struct SecondRun {
  RunRecord record;
  std::string difference;  ///< as first_difference() words it
};
/// Makes the run in `first.folder` again, and compares the two. If they are the same, that folder has a trace afterwards. A second run that
/// is cut short is not compared.
[[nodiscard]] SecondRun run_again(const Subject& subject, const Scenario& scenario, const Site& first);

/// Compares the folders of two runs: the history, the logs, and the trace if the first has one. Names the difference that comes first in
/// virtual time: the file, the line, the time, and what each run has there. Empty if the runs are the same.
[[nodiscard]] std::string first_difference(const std::filesystem::path& first, const std::filesystem::path& second, const RunFiles& names);

}  // namespace clio::run
