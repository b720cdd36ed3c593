#pragma once

#include <nlohmann/json.hpp>

#include "src/simulator/run/coverage.hpp"

// Converts Coverage to and from JSON (docs/tested.md). This format is stored in files, so fields may be added but not renamed.
namespace clio::run {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Coverage::Share, asked, answered)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Coverage::OfNode, operations, at_end, final_reads)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Lateness, runs, needed_us, missing_us, changed_us, watched_us, unconfirmed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SiteCoverage, locks, others, held_locks, held_others)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(FaultEffect, came, had_effect, amount)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Coverage, runs, quiet_runs, operations, nodes, unusable_answers, unusable_ok, faults,
                                                exposed_us, write_after_faults, written_keys, final_reads, gaps, goals, majority_served,
                                                rules, slowest_us, leader_named, values, left_out, logs_heard, sdk_heard, sdk_cut_off,
                                                sdk_unreadable, rejoined, overlaps, leader_lines, member_changes, mixed_versions,
                                                simulated_runs, whole_upgrades, unchecked, late, finally, fail_on, calibration, sites,
                                                unmatched, changed_fields)

/// Formats `coverage` as JSON, for writing to a file such as tested.json.
[[nodiscard]] inline std::string json_text(const Coverage& coverage) {
  return nlohmann::json(coverage).dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace clio::run
