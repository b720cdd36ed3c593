#pragma once

#include <chrono>
#include <optional>

#include "src/apps/cli/record/asked_run.hpp"
#include "src/testing/record/job.hpp"

namespace clio {

/// Lets one `clio record --job` process execute several jobs by reusing snapshots of earlier runs. A job is another Clio process's
/// request for a run (src/testing/record/job.hpp).
/// A snapshot is a process that has stopped in the middle of a run. It forks a child process (a branch) to continue the run, and waits for
/// the branch to exit. A branch may become a snapshot itself, so the snapshots form a chain. The newest snapshot receives the next job.
/// A snapshot can execute a job only if the requested run begins with the events that the snapshot has already executed. Otherwise the
/// snapshot exits, and the previous snapshot receives the job.
class JobWorker {
 public:
  /// `asked` must outlive this object, which overwrites it with each new job.
  explicit JobWorker(AskedRun& asked) : asked_(asked) {}

  /// Takes a snapshot if it is likely to save time. Returns the time at which to call this function next (see ClientRunHooks::at_moment).
  /// If a snapshot is taken, this process becomes the snapshot and never returns from the call. The call returns in each branch instead.
  [[nodiscard]] std::optional<run::Time> at_moment(tracer::Snapshots& snapshots, std::optional<run::Time> now);

 private:
  using Clock = std::chrono::steady_clock;

  void serve(tracer::Snapshots& snapshots, std::optional<run::Time> now);
  [[nodiscard]] bool is_worth_a_snapshot() const;

  AskedRun& asked_;
  int snapshots_before_ = 0;  ///< the number of earlier snapshots in the chain
  Clock::time_point branched_;
  Clock::duration cost_of_branch_{};
};

}  // namespace clio
