#include "src/apps/cli/gate/gate_session.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/platform/platform.hpp"
#include "src/apps/cli/output/sleep.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

using Phase = gate::Standing::Phase;

double seconds_since(std::chrono::steady_clock::time_point begin) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

}  // namespace

void add_shrink_option(CLI::App& command, std::optional<int>& seconds) {
  constexpr int kDay = 86'400;
  command
      .add_option("--shrink", seconds,
                  "Spend up to this much real time shrinking each bug. Overrides limits.shrink in the configuration. If neither is set, "
                  "shrinking has a budget of simulated work")
      ->type_name("SECONDS")
      ->check(CLI::Range(1, kDay).description(""));
}

void apply_limits(const Limits& limits, std::optional<int> shrink_seconds, const std::atomic<bool>& out_of_time, gate::Config& config) {
  config.interrupted = &out_of_time;
  for (gate::Case& one : config.cases) {
    if (limits.time) one.limits.timeout = std::chrono::duration_cast<std::chrono::milliseconds>(*limits.time);
    one.limits.clock = limits.clock;
    if (limits.memory_bytes > 0) one.limits.memory_mib = std::max<std::size_t>(1, limits.memory_bytes >> 20);
    if (shrink_seconds) one.limits.shrink = std::chrono::seconds(*shrink_seconds), one.limits.shrinks_briefly = false;
  }
}

gate::GateOptions GateSession::options(const std::filesystem::path& out, unsigned jobs) {
  return {.folder = out,
          .program = platform::own_program(),
          .jobs = jobs,
          .stop = &StopOnSignal::number(),
          .watch = std::bind_front(&GateSession::watch, this)};
}

gate::Rerun GateSession::rerun(std::string command) {
  const std::lock_guard lock(mutex_);
  return {.command = std::move(command), .calibration_seconds = calibration_seconds_, .runs_seconds = runs_seconds_};
}

std::string GateSession::standing_text() const {
  const gate::Standing& standing = *standing_;
  if (const std::optional<run::ShrinkStanding>& small = standing.shrinking) {
    if (!small->budget_used) return "finding which faults cause the failure, replay " + std::to_string(small->tried + 1);
    const double used = *small->budget_used;
    return "shrinking: " + counted(small->calls, "operation") + " and " + counted(small->faults, "fault") +
           (used < 0.05 || used >= 1 ? "" : ", at most " + time_left_text(seconds_since(shrinking_began_) * (1 - used) / used)) +
           "; Ctrl-C stops shrinking";
  }
  if (standing.phase == Phase::calibrating) return "calibrating";
  if (standing.phase == Phase::investigating) return "writing the evidence";
  // The rate is that up to the last run, so that the time left does not grow while a run is under way.
  const double seconds = seconds_since(phase_began_), waited = seconds_since(last_run_);
  const double until_end = standing.runs == 0 ? 0
                                              : (seconds - waited) / static_cast<double>(standing.runs) *
                                                    static_cast<double>(standing.runs_max - std::min(standing.runs, standing.runs_max));
  const double left = standing.runs_max == 0 ? standing.seconds_max - seconds : until_end - waited;
  return "running: " +
         (standing.runs_max == 0 ? counted(standing.runs, "run")
                                 : std::to_string(standing.runs) + " of " + counted(standing.runs_max, "run")) +
         " done" + (left < 1 ? "" : ", about " + time_left_text(left)) +
         (standing.failing == 0 ? "" : "; " + std::to_string(standing.failing) + " failing") +
         (standing.bugs == 0 ? "" : ", " + counted(standing.bugs, "bug"));
}

void GateSession::tick() {
  const std::lock_guard lock(mutex_);
  const bool has_failure = standing_->failing > 0 && standing_->phase == Phase::investigating;
  if (StopOnSignal::asked().load() && has_failure && !std::exchange(has_told_of_signal_, true))
    progress_.say("interrupted; finishing the report (a second signal quits immediately)");
  progress_.show([this](double) { return standing_text(); });
}

void GateSession::watch(const gate::Standing& standing) {
  const std::lock_guard lock(mutex_);
  if (const std::optional<gate::Sighting>& bug = standing.sighting)
    progress_.say("found in " + bug->name + ", seed " + std::to_string(bug->seed) + ": " + bug->what);
  const std::optional<gate::Standing> before = std::exchange(standing_, standing);
  if (!before) {
    ticker_ = std::jthread([this](const std::stop_token& stop) {
      while (sleep_unless_stopped(stop, std::chrono::milliseconds(100))) tick();
    });
    return;
  }
  if (standing.phase != before->phase) {
    (before->phase == Phase::calibrating ? calibration_seconds_ : runs_seconds_) = seconds_since(phase_began_);
    phase_began_ = last_run_ = Clock::now();
  }
  if (standing.runs != before->runs) last_run_ = Clock::now();
  if (standing.shrinking && standing.shrinking->tried == 0) shrinking_began_ = Clock::now();
}

}  // namespace clio
