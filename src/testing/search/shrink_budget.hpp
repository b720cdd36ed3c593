#pragma once

#include <chrono>
#include <cstddef>

#include "src/testing/search/shrink.hpp"

namespace clio::run {

/// Decides when shrinking must stop. It limits real time, and also the number of runs if ShrinkOptions::runs_max is set. The options must
/// outlive this object.
class ShrinkBudget {
 public:
  struct Size {
    std::size_t work = 0;   ///< operations and faults, without message faults, which cost nothing to run
    std::size_t items = 0;  ///< all that shrinking can remove
    std::size_t calls = 0;  ///< the planned operations
    Time length = 0;        ///< in simulated time
  };

  ShrinkBudget(const ShrinkOptions& options, const RunRecord& whole);

  /// Starts a new phase. The phase allows attempts until the fraction `share` of the total budget has been used.
  void begin_phase(double share);
  /// Starts a short final phase that is limited only by real time.
  void stop_counting_runs() { counts_runs_ = false, share_ = 1; }
  /// Reports progress before an attempt. The arguments are the numbers of operations and faults in the smallest failing run so far.
  void announce(std::size_t calls, std::size_t faults) const;
  void count(Size size, Trial::Outcome outcome);
  [[nodiscard]] static Size size_of(const RunRecord& record);

  /// True if no further attempt may begin in this phase.
  [[nodiscard]] bool is_used_up() const;
  /// True if the time limit was reached or a stop was requested, so that an attempt in progress must be aborted too.
  [[nodiscard]] bool is_out_of_time() const { return options_.site.stopped() || share_of_time() >= 1; }
  /// True if real time has ended this phase.
  [[nodiscard]] bool is_time_the_limit() const { return share_of_time() >= share_; }
  [[nodiscard]] std::size_t tried() const { return tried_; }

 private:
  [[nodiscard]] bool is_small() const;
  [[nodiscard]] double share_of_time() const;
  [[nodiscard]] double share_used() const;

  const ShrinkOptions& options_;
  const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  const Size whole_;
  bool counts_runs_;
  std::size_t calls_;  ///< the fewest operations of a failing run so far
  double share_ = 1, runs_ = 0;
  std::size_t size_at_progress_;  ///< the size of the smallest failing run; updated only when it drops by at least 10 %
  std::size_t tried_ = 0, tried_at_progress_ = 0;
};

}  // namespace clio::run
