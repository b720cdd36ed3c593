#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/testing/record/job.hpp"
#include "src/testing/search/subject.hpp"

// Support for runs that execute as separate processes.
namespace clio::run {

/// Selects how a command's time limit is enforced. At the limit, a `real_time` or `simulated` run is asked to write its partial results.
enum class Runs : std::uint8_t {
  other,      ///< the time limit counts wall-clock time, and there are no partial results
  real_time,  ///< the time limit counts wall-clock time
  simulated   ///< the time limit counts CPU time
};
[[nodiscard]] inline Runs runs_of(const Subject& subject) { return subject.traits().repeats ? Runs::simulated : Runs::real_time; }

/// The time limit of a simulated run. It counts CPU time, so that machine load does not affect results. A run that is stuck and uses almost
/// no CPU time is stopped too.
class CpuLimit {
 public:
  using Duration = std::chrono::milliseconds;
  explicit CpuLimit(Duration limit) : limit_(limit) {}

  /// Takes the wall-clock time and the CPU time since the run began. If the run must be stopped now, returns the reason.
  [[nodiscard]] std::optional<std::string> look(Duration real, Duration cpu);

 private:
  Duration limit_;
  Duration real_before_{0}, cpu_before_{0};  ///< the arguments of look() when it last checked that the run was not stuck
};

/// Passes a shell command through with_program(), and runs it with the time limit of `site`. No process that the command starts outlives
/// this call or the current process. If the command could not be started or was stopped early, the error value is a RunRecord that gives
/// the reason.
[[nodiscard]] Result<Ending, RunRecord> run_shell(const std::string& command, const Site& site, Runs runs = Runs::other);

/// Like run_shell(), but runs `clio record --job`, which executes the run that `job` describes.
[[nodiscard]] Result<Ending, RunRecord> run_job(const Job& job, const Site& site, Runs runs);
/// Writes `job` to a file in `folder`, and returns the `clio record` command that executes it. Other users must not have access to
/// `folder`.
[[nodiscard]] std::string command_for(const Job& job, const std::filesystem::path& folder);

/// Returns the command with a leading kClio placeholder replaced by the path of clio, `site.program`.
[[nodiscard]] std::string with_program(std::string command, const Site& site);

/// Receives output of a process, and returns true once the awaited output is complete.
using Listener = std::function<bool(std::string_view bytes)>;
/// Waits until `has_enough` returns true or the process exits. Normally returns `nullopt`. If the run had to be stopped early, returns a
/// RunRecord that gives the reason.
[[nodiscard]] std::optional<RunRecord> await(ClientProcess& process, const Site& site, const Listener& has_enough, Runs runs);

/// Adds the reason why a run was stopped to the run's partial record `part`, and returns the result. The reason is taken from `cut_short`,
/// which await() returned.
[[nodiscard]] RunRecord with_reason_of(const RunRecord& cut_short, RunRecord part);

/// Returns the record of a run whose command exited unexpectedly.
[[nodiscard]] RunRecord failed_command(const Ending& ending);

}  // namespace clio::run
