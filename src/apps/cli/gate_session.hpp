#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <optional>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/grace_after_signal.hpp"
#include "src/apps/cli/stoppable_thread.hpp"
#include "src/apps/cli/work_progress.hpp"
#include "src/simulator/runtime/scratch.hpp"
#include "src/testing/gate/gate.hpp"

namespace clio {

/// Adds --shrink to a command that runs a gate.
void add_shrink_option(CLI::App& command, std::optional<int>& seconds);

/// Lets --timeout, --memory and --shrink override the configuration. Judging ends once `out_of_time` is set.
void apply_limits(const Limits& limits, std::optional<int> shrink_seconds, const std::atomic<bool>& out_of_time, gate::Config& config);

/// While it lives, a signal stops the gate that has its options, and the console shows how far that is. Make it before any thread.
class GateSession {
 public:
  /// Sets `out_of_time` a second after a signal.
  GateSession(Console& console, std::atomic<bool>& out_of_time) : grace_(out_of_time), progress_(console) {}

  [[nodiscard]] gate::GateOptions options(const std::filesystem::path& out, unsigned jobs);

  /// The times of the gate so far, with this command.
  [[nodiscard]] gate::Rerun rerun(std::string command);

 private:
  using Clock = std::chrono::steady_clock;

  void watch(const gate::Standing& standing);
  void tick();
  [[nodiscard]] std::string standing_text() const;

  const Scratch scratch_;
  const StopOnSignal stop_;
  const GraceAfterSignal grace_;
  WorkProgress progress_;
  std::mutex mutex_;
  std::optional<gate::Standing> standing_;  ///< the latest
  Clock::time_point phase_began_ = Clock::now(), last_run_ = phase_began_, shrinking_began_ = phase_began_;
  double calibration_seconds_ = 0, runs_seconds_ = 0;
  bool has_told_of_signal_ = false;
  StoppableThread ticker_;  ///< a survey or a run may take long
};

}  // namespace clio
