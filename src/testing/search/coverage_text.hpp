#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "src/simulator/run/coverage.hpp"

namespace clio::run {

/// Returns a few lines that summarise the faults, operations and recovery that the runs exercised.
[[nodiscard]] std::vector<std::string> coverage_lines(const Coverage& coverage);

/// Summarises in one sentence what the runs tested: the operations, the main faults and the user's own checks.
[[nodiscard]] std::string tested_in_brief(const Coverage& coverage);
/// Lists the main families of faults that no run had enabled, such as "partitions".
[[nodiscard]] std::vector<std::string> untried_families(const Coverage& coverage);
/// Lists the failures that no run could have caused or detected, starting with untried_families().
[[nodiscard]] std::vector<std::string> untested_failures(const Coverage& coverage);
/// Lists what the runs did not test, in short phrases such as "race conditions". Gaps caused by a configuration mistake are not included.
[[nodiscard]] std::vector<std::string> untested_in_brief(const Coverage& coverage);
/// Returns a count such as "2 crashes" for each kind of fault that was injected. `power_failures` of the crashes are counted as such.
[[nodiscard]] std::vector<std::string> injected_faults(Coverage coverage, std::uint64_t power_failures = 0);

/// True if the setting is a number of nodes or the object type (such as register or list). Used to give a low priority to warnings that
/// some values of these settings were never tried, which is normal in a short gate.
[[nodiscard]] inline bool is_size_or_object(const std::string& setting) {
  return setting == "nodes" || setting.ends_with(".nodes") || setting == "object";
}

/// Describes how calibration classified the system, such as "detected as a cluster with a leader". Empty if it was not classified.
[[nodiscard]] std::string calibration_text(const Coverage& coverage);
/// Quotes the log lines that Clio used to identify the leader during rounds, so that the user can spot a wrong match. Empty if there are
/// none.
[[nodiscard]] std::string followed_lines(const Coverage& coverage);

/// Describes how long it took for all updates to become visible to the final reads. Empty if no final read had to be repeated.
[[nodiscard]] std::string catching_up_text(const Coverage& coverage);
/// Describes how long a written value stayed missing from a run's final reads, and whether waiting longer may help. Empty if no value was
/// missing.
[[nodiscard]] std::string still_missing_text(const Coverage& coverage);
/// Returns one line for each check that did not run, with the reason.
[[nodiscard]] std::vector<std::string> unchecked_lines(const Coverage& coverage);

}  // namespace clio::run
