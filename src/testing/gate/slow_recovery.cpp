// The second run is the same as the first until the first gave up. A failure that stands keeps the files of the first run, so its replays
// and its shrinking never wait for long.
//
// Tested by tests/simulator/api/defaults_test.py.
#include "src/testing/gate/slow_recovery.hpp"

#include <algorithm>

#include "base/files/temporary.hpp"

namespace clio::gate {
namespace {

bool may_only_be_slow(const Run& run, const Case& one) {
  const auto is_kept = [&](const Model* model) { return contains(one.expect.keeps, model); };
  const auto is_failed_check = [](const run::Finding& finding) { return finding.code.starts_with(run::kFailedCheck); };
  if (run.grade == Grade::violated)
    return std::ranges::count_if(run.violated, is_kept) == 1 && is_kept(&kEventual) && run.coverage.late.missing_us > 0;
  if (run.grade == Grade::assertion_failed) return std::ranges::all_of(run.findings, is_failed_check);
  const bool is_unavailable = one.expect.available && first_of(run.findings, Grade::not_available) != nullptr;
  return is_unavailable && (run.grade == Grade::not_available || run.grade == Grade::nothing_done);
}

}  // namespace

Warning slow_recovery_remark() {
  return {kSlowRecovery,
          "the servers were slow to recover, so Clio repeated some runs and waited longer; set \"liveness\" in the subject's \"settings\" "
          "to your limit"};
}

bool recovers_later(Run& run, run::Scenario scenario, const Case& one, const Config& config, run::Site site) {
  if (!one.may_wait_longer() || one.canary || scenario.time_to_recover() >= run::kLongestRecovery) return false;
  if (!may_only_be_slow(run, one)) return false;
  const TemporaryFolder folder;
  site.folder = folder.path();
  scenario.recovery_limit = run::kLongestRecovery;
  const Origin origin{scenario, site};
  const Run again = judge_run(one.runs->run(scenario, site), run.seed, one, config, &origin);
  if (!again.cut_short.empty() || again.grade == Grade::not_run) return false;
  if (!may_only_be_slow(again, one)) return true;
  for (run::Finding& finding : run.findings) {
    if (finding.grade != Grade::not_available && !finding.code.starts_with(run::kFailedCheck)) continue;
    finding.remark.insert(
        0, std::string("Clio repeated the run and waited for five minutes, but it still failed.") + (finding.remark.empty() ? "" : " "));
  }
  return false;
}

}  // namespace clio::gate
