#include "src/cli/gate_session.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/platform/platform.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

std::string standing_text(const gate::Standing& standing, double seconds) {
  if (const std::optional<run::ShrinkStanding>& small = standing.shrinking) {
    return "shrinking, " + counted(small->calls, "operation") + " and " + counted(small->faults, "fault") + " after " +
           counted(small->tried, "attempt");
  }
  if (standing.runs == 0) return "waiting for the first run, after the swarm's calibration";
  return runs_text(seconds, standing.runs, standing.runs_max, standing.seconds_max) +
         (standing.failing == 0 ? "" : "; " + std::to_string(standing.failing) + " failing") +
         (standing.bugs == 0 ? "" : ", " + counted(standing.bugs, "bug"));
}

}  // namespace

void apply_limits(const Limits& limits, const std::atomic<bool>& out_of_time, gate::Config& config) {
  config.interrupted = &out_of_time;
  for (gate::Case& one : config.cases) {
    if (limits.time) one.limits.timeout = std::chrono::duration_cast<std::chrono::milliseconds>(*limits.time);
    if (limits.memory_bytes > 0) one.limits.memory_mib = std::max<std::size_t>(1, limits.memory_bytes >> 20);
  }
}

gate::GateOptions GateSession::options(const std::filesystem::path& out, unsigned jobs) {
  return {.folder = out,
          .program = platform::own_program(),
          .jobs = jobs,
          .stop = &StopOnSignal::number(),
          .watch = std::bind_front(&GateSession::watch, this)};
}

void GateSession::watch(const gate::Standing& standing) {
  const std::lock_guard lock(mutex_);
  if (const std::optional<gate::Sighting>& bug = standing.sighting)
    progress_.say(bug->name + ", seed " + std::to_string(bug->seed) + ": " + bug->what);
  if (std::exchange(standing_, standing)) return;
  if (is_log_) progress_.say("the gate begins" + (standing.runs_max == 0 ? "" : ", with up to " + counted(standing.runs_max, "run")));
  ticker_.start([this] {
    while (ticker_.sleep(std::chrono::milliseconds(100))) {
      const std::lock_guard ticking(mutex_);
      progress_.show(std::bind_front(standing_text, *standing_));
    }
  });
}

}  // namespace clio
