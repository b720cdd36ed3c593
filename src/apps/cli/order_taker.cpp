// Tested by tests/simulator/servers/snapshots_test.cpp.
#include "src/apps/cli/order_taker.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>

#include "src/simulator/run/same_past.hpp"
#include "src/testing/subjects/snapshot_pool.hpp"

namespace clio {

/// Real time decides only where snapshots are, and those change no run.
bool OrderTaker::is_worth_a_snapshot() const {
  constexpr int kChainMax = 8, kSavedCosts = 4;
  if (snapshots_before_ == 0 || snapshots_before_ >= kChainMax) return false;
  return run::snapshot_policy() == run::SnapshotPolicy::always || Clock::now() - branched_ > kSavedCosts * cost_of_branch_;
}

void OrderTaker::serve(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  const run::Scenario past = asked_.test.scenario, &wanted = asked_.test.scenario;
  for (++snapshots_before_;;) {
    const Clock::time_point began = Clock::now();
    const std::optional<int> status = snapshots.branch();
    branched_ = Clock::now(), cost_of_branch_ = branched_ - began;
    if (!status) return;
    if (char wake = 0; !WIFEXITED(*status) || WEXITSTATUS(*status) != Order::kOrderRefused) {
      // A branch that was killed may have left anything behind.
      if (::write(Order::kAnswers, &*status, sizeof *status) < 0 || ::read(STDIN_FILENO, &wake, 1) != 1 || !WIFEXITED(*status)) break;
    }
    asked_ = ordered_run(asked_.order_file);
    if (!same_start(past, wanted) || (now && same_until(past, wanted) <= *now)) break;
  }
  _exit(Order::kOrderRefused);
}

std::optional<run::Time> OrderTaker::at_moment(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  try {
    if ((!now || is_worth_a_snapshot()) && snapshots.freeze()) serve(snapshots, now);
  } catch (const std::exception&) {  // the asker then makes the run without a snapshot
    _exit(Order::kOrderFailed);
  }
  const auto next = std::ranges::upper_bound(asked_.moments, now.value_or(0));
  return snapshots_before_ == 0 || next == asked_.moments.end() ? std::nullopt : std::optional(*next);
}

}  // namespace clio
