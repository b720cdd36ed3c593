#include "src/cli/gate_session.hpp"

#include <algorithm>
#include <functional>

#include "checker/platform/platform.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

std::string standing_text(const gate::Standing& standing, double seconds) {
  if (const std::optional<run::ShrinkStanding>& small = standing.shrinking) {
    return "shrinking, " + counted(small->calls, "operation") + " and " + counted(small->faults, "fault") + " after " +
           counted(small->tried, "attempt");
  }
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
          .watch = [this](const gate::Standing& standing) { progress_.show(std::bind_front(standing_text, standing)); }};
}

}  // namespace clio
