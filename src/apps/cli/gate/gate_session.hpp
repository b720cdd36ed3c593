#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <optional>
#include <thread>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/grace_after_signal.hpp"
#include "src/apps/cli/output/work_progress.hpp"
#include "src/simulator/runtime/scratch.hpp"
#include "src/testing/gate/gate.hpp"

namespace clio {

/// Adds --shrink to a command that runs a gate (a test campaign, as in `clio gate`).
void add_shrink_option(CLI::App& command, std::optional<int>& seconds);

/// Applies --timeout, --memory and --shrink to `config`. Also makes the gate stop checking histories once `out_of_time` becomes true.
void apply_limits(const Limits& limits, std::optional<int> shrink_seconds, const std::atomic<bool>& out_of_time, gate::Config& config);

/// Connects a running gate to the terminal: shows the gate's progress, and stops the gate on a signal. Pass options() to the gate. Create
/// the session before starting any thread.
class GateSession {
 public:
  /// The session sets `out_of_time` one second after a stop signal arrives.
  GateSession(Console& console, std::atomic<bool>& out_of_time) : grace_(out_of_time), progress_(console) {}

  [[nodiscard]] gate::GateOptions options(const std::filesystem::path& out, unsigned jobs);

  /// Returns `command` together with the time spent so far on calibration and runs. The report uses them to suggest how to rerun the gate.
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
  std::optional<gate::Standing> standing_;  ///< the most recent progress report
  Clock::time_point phase_began_ = Clock::now(), last_run_ = phase_began_, shrinking_began_ = phase_began_;
  double calibration_seconds_ = 0, runs_seconds_ = 0;
  bool has_told_of_signal_ = false;
  std::jthread ticker_;  ///< updates the progress line during a long calibration or run
};

}  // namespace clio
