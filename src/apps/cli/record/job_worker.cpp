// Tested by tests/simulator/servers/snapshots_test.cpp.
#include "src/apps/cli/record/job_worker.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>

#include "src/simulator/swarm/same_past.hpp"
#include "src/testing/subjects/snapshot_pool.hpp"

namespace clio {

/// Real time decides only where snapshots are, and those change no run.
bool JobWorker::is_worth_a_snapshot() const {
  constexpr int kChainMax = 8, kSavedCosts = 4;
  if (snapshots_before_ == 0 || snapshots_before_ >= kChainMax) return false;
  return run::snapshot_policy() == run::SnapshotPolicy::always || Clock::now() - branched_ > kSavedCosts * cost_of_branch_;
}

void JobWorker::serve(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  const run::Scenario past = asked_.test.scenario, &wanted = asked_.test.scenario;
  for (++snapshots_before_;;) {
    const Clock::time_point began = Clock::now();
    const std::optional<int> status = snapshots.branch();
    branched_ = Clock::now(), cost_of_branch_ = branched_ - began;
    if (!status) return;
    if (char wake = 0; !WIFEXITED(*status) || WEXITSTATUS(*status) != Job::kRefused) {
      // A branch that was killed may have left anything behind.
      if (::write(Job::kAnswers, &*status, sizeof *status) < 0 || ::read(STDIN_FILENO, &wake, 1) != 1 || !WIFEXITED(*status)) break;
    }
    asked_ = run_of_job(asked_.job_file);
    if (!same_start(past, wanted) || (now && same_until(past, wanted) <= *now)) break;
  }
  _exit(Job::kRefused);
}

std::optional<run::Time> JobWorker::at_moment(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  try {
    if ((!now || is_worth_a_snapshot()) && snapshots.freeze()) serve(snapshots, now);
  } catch (const std::exception&) {  // the asker then makes the run without a snapshot
    _exit(Job::kFailed);
  }
  const auto next = std::ranges::upper_bound(asked_.moments, now.value_or(0));
  return snapshots_before_ == 0 || next == asked_.moments.end() ? std::nullopt : std::optional(*next);
}

}  // namespace clio
