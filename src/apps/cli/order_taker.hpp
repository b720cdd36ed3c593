#pragma once

#include <chrono>
#include <optional>

#include "src/apps/cli/asked_run.hpp"
#include "src/testing/record/order.hpp"

namespace clio {

/// Lets one `clio record --order` process execute several orders by reusing snapshots of earlier runs. An order is another Clio process's
/// request for a run (src/testing/record/order.hpp).
/// A snapshot is a process that has stopped in the middle of a run. It forks a child process (a branch) to continue the run, and waits for
/// the branch to exit. A branch may become a snapshot itself, so the snapshots form a chain. The newest snapshot receives the next order.
/// If the requested run differs from the snapshot's run before the point at which the snapshot was taken, the snapshot exits, and the
/// previous snapshot receives the order.
class OrderTaker {
 public:
  /// `asked` must outlive this object, which overwrites it with each new order.
  explicit OrderTaker(AskedRun& asked) : asked_(asked) {}

  /// Implements ClientRunHooks::at_moment. If the call takes a snapshot, it returns once in each forked branch, and never in the snapshot.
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
