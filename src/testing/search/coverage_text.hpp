#pragma once

#include <string>
#include <vector>

#include "src/simulator/run/coverage.hpp"

namespace clio::run {

/// Returns a few lines that summarise the faults, operations and recovery that the runs exercised.
[[nodiscard]] std::vector<std::string> coverage_lines(const Coverage& coverage);

/// Returns a one-sentence summary of the operations, the main faults and the user's own checks.
[[nodiscard]] std::string tested_in_brief(const Coverage& coverage);
/// Returns a short phrase, such as "race conditions", for each thing that the runs did not test. Anything that went untested because of a
/// mistake in the configuration is not included.
[[nodiscard]] std::vector<std::string> untested_in_brief(const Coverage& coverage);
/// Returns a count such as "2 crashes" for each kind of fault that was injected.
[[nodiscard]] std::vector<std::string> injected_faults(const Coverage& coverage);

/// True if the setting is a number of nodes or the object type. It is normal for a short gate not to try all values of these settings.
[[nodiscard]] inline bool is_size_or_object(const std::string& setting) {
  return setting == "nodes" || setting.ends_with(".nodes") || setting == "object";
}

/// Describes the kind of system that calibration detected. Empty if calibration did not classify it.
[[nodiscard]] std::string calibration_text(const Coverage& coverage);
/// Quotes the log lines that Clio used to identify the leader during rounds, so that the user can spot a wrong match. Empty if there are
/// none.
[[nodiscard]] std::string followed_lines(const Coverage& coverage);

/// Describes how long it took until the final reads returned all updates. Empty if no final read had to be repeated.
[[nodiscard]] std::string catching_up_text(const Coverage& coverage);
/// Describes how long a value was missing from a run's final reads, and whether waiting longer may help. Empty if none was missing.
[[nodiscard]] std::string still_missing_text(const Coverage& coverage);
/// Returns one line for each check that did not run, with the reason.
[[nodiscard]] std::vector<std::string> unchecked_lines(const Coverage& coverage);

}  // namespace clio::run
