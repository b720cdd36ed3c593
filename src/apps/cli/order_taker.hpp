#pragma once

#include <chrono>
#include <optional>

#include "src/apps/cli/asked_run.hpp"
#include "src/testing/record/order.hpp"

namespace clio {

/// The side of `clio record --order` that goes on (src/testing/record/order.hpp). Each snapshot is a process that waits for its branch. A
/// branch may become a snapshot itself, so they form a chain. The last of the chain takes the next order, and passes it up by ending if it
/// lies too late.
class OrderTaker {
 public:
  /// `asked` is borrowed, and is changed to each further order.
  explicit OrderTaker(AskedRun& asked) : asked_(asked) {}

  /// As ClientRunHooks::at_moment. Unless it takes no snapshot, it returns once in each branch, and never in this process.
  [[nodiscard]] std::optional<run::Time> at_moment(tracer::Snapshots& snapshots, std::optional<run::Time> now);

 private:
  using Clock = std::chrono::steady_clock;

  void serve(tracer::Snapshots& snapshots, std::optional<run::Time> now);
  [[nodiscard]] bool is_worth_a_snapshot() const;

  AskedRun& asked_;
  int snapshots_before_ = 0;  ///< in the chain
  Clock::time_point branched_;
  Clock::duration cost_of_branch_{};
};

}  // namespace clio
