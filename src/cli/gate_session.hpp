#pragma once

#include <atomic>
#include <filesystem>
#include <mutex>
#include <optional>

#include "src/cli/command.hpp"
#include "src/cli/grace_after_signal.hpp"
#include "src/cli/stoppable_thread.hpp"
#include "src/cli/work_progress.hpp"
#include "src/gate/gate.hpp"
#include "src/runtime/scratch.hpp"

namespace clio {

/// Lets --timeout and --memory override the configuration. Judging ends once `out_of_time` is set.
void apply_limits(const Limits& limits, const std::atomic<bool>& out_of_time, gate::Config& config);

/// While it lives, a signal stops the gate that has its options, and the console shows how far that is. Make it before any thread.
class GateSession {
 public:
  /// Sets `out_of_time` a second after a signal.
  GateSession(Console& console, std::atomic<bool>& out_of_time)
      : grace_(out_of_time), is_log_(!console.err_is_terminal), progress_(console) {}

  [[nodiscard]] gate::GateOptions options(const std::filesystem::path& out, unsigned jobs);

 private:
  void watch(const gate::Standing& standing);

  const Scratch scratch_;
  const StopOnSignal stop_;
  const GraceAfterSignal grace_;
  const bool is_log_;
  WorkProgress progress_;
  std::mutex mutex_;
  std::optional<gate::Standing> standing_;  ///< the latest
  StoppableThread ticker_;                  ///< a survey or a run may take long
};

}  // namespace clio
