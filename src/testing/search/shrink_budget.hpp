#pragma once

#include <chrono>
#include <cstddef>

#include "src/testing/search/shrink.hpp"

namespace clio::run {

/// Decides how long shrinking goes on. It counts real time, and also runs if the options limit them. It borrows the options.
class ShrinkBudget {
 public:
  ShrinkBudget(const ShrinkOptions& options, const RunRecord& whole);

  /// Starts a phase, in which tries may begin until this share of the budget is used.
  void begin_phase(double share);
  /// Starts a last, short phase that only real time limits.
  void stop_counting_runs() { counts_runs_ = false, share_ = 1; }
  /// Reports the progress before a try. The sizes are those of the smallest failing run so far.
  void announce(std::size_t calls, std::size_t faults) const;
  void count(std::size_t size, Trial::Outcome outcome);
  [[nodiscard]] static std::size_t size_of(const RunRecord& record) { return 1 + record.invoked.size() + record.schedule.size(); }

  /// Whether no further try may begin in this phase.
  [[nodiscard]] bool is_used_up() const;
  /// Whether even a try that is under way must end.
  [[nodiscard]] bool is_out_of_time() const { return options_.site.stopped() || share_of_time() >= 1; }
  [[nodiscard]] std::size_t tried() const { return tried_; }

 private:
  [[nodiscard]] double share_of_time() const;
  [[nodiscard]] double share_used() const;

  const ShrinkOptions& options_;
  const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  const std::size_t whole_size_;
  bool counts_runs_;
  double share_ = 1, runs_ = 0;
  std::size_t size_at_progress_;  ///< of the smallest run, when it last became clearly smaller
  std::size_t tried_ = 0, tried_at_progress_ = 0;
};

}  // namespace clio::run
