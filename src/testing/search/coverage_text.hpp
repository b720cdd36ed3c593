#pragma once

#include <string>
#include <vector>

#include "src/simulator/run/coverage.hpp"

namespace clio::run {

/// A few lines on what the runs have exercised: faults, operations, and recovery.
[[nodiscard]] std::vector<std::string> coverage_lines(const Coverage& coverage);

/// The same in one sentence: the operations, the chief faults and the user's checks.
[[nodiscard]] std::string tested_in_brief(const Coverage& coverage);
/// What the runs have left out without a mistake of the user's, in a few words each.
[[nodiscard]] std::vector<std::string> untested_in_brief(const Coverage& coverage);
/// "2 crashes" and so on, for each kind of fault that has come.
[[nodiscard]] std::vector<std::string> injected_faults(const Coverage& coverage);

/// Whether the setting is a number of nodes, or the object. A short gate need not try all values of these.
[[nodiscard]] inline bool is_size_or_object(const std::string& setting) {
  return setting == "nodes" || setting.ends_with(".nodes") || setting == "object";
}

/// What a swarm has taken the system for. Empty if it has not looked.
[[nodiscard]] std::string calibration_text(const Coverage& coverage);
/// Quotes the lines of the logs that rounds have followed, so that a wrong match shows. Empty if there are none.
[[nodiscard]] std::string followed_lines(const Coverage& coverage);

/// How long the final reads needed to show everything. Empty if none had to be repeated.
[[nodiscard]] std::string catching_up_text(const Coverage& coverage);
/// For how long the final reads of a run lacked something, and whether waiting longer may help. Empty if they lacked nothing.
[[nodiscard]] std::string still_missing_text(const Coverage& coverage);
/// A line for each check that did not run, with the reason.
[[nodiscard]] std::vector<std::string> unchecked_lines(const Coverage& coverage);

}  // namespace clio::run
