// One command may wait until a backlog is gone, while another looks for what the backlog has caused. Within a pass, the second can be too
// early. So several commands must succeed in two passes in a row, and the second one begins after each has succeeded.
//
// Tested by tests/testing/gate/finally_test.cpp.
#include "src/simulator/servers/final_checks.hpp"

#include <algorithm>
#include <utility>

#include "src/simulator/clients/client_run.hpp"

namespace clio {

FinalChecks::FinalChecks(Runtime& runtime, const Launch& launch, run::Time timeout)
    : runtime_(runtime), launch_(launch), timeout_(timeout) {
  for (const auto& [name, command] : launch.finally) checks_.emplace_back(runtime, launch, "finally", command, timeout).try_once();
}

bool FinalChecks::are_over() {
  if (!began_) began_ = runtime_.now(), begin_pass();
  if (pass_began_ && std::ranges::all_of(checks_, &Readiness::decided)) end_pass();
  return is_over_;
}

void FinalChecks::begin_pass() {
  pass_began_ = runtime_.now();
  for (Readiness& check : checks_) check.await([] { return true; });
}

void FinalChecks::end_pass() {
  constexpr run::Time kPauseMin = 200 * run::kMillisecond;
  // A slow command must not use up the time of the others, so the last pass begins at the timeout.
  const bool was_last = *std::exchange(pass_began_, std::nullopt) - *began_ >= timeout_;
  const bool all_succeeded = std::ranges::all_of(checks_, &Readiness::ready), was_confirming = std::exchange(is_confirming_, all_succeeded);
  const run::Time waited = runtime_.now() - *began_;
  is_over_ = all_succeeded ? was_confirming || checks_.size() <= 1 : was_last;
  // The pauses grow, and shrink again towards the timeout.
  const run::Time pause = all_succeeded ? 0 : std::max(kPauseMin, std::min(waited, (timeout_ - waited) / 2));
  if (!is_over_) next_pass_.after(pause, [this] { begin_pass(); });
}

void FinalChecks::finish(ClientRunResult& result) {
  next_pass_.cancel();
  for (std::size_t i = 0; i < checks_.size(); ++i) {
    Readiness& check = checks_[i];
    const std::string& name = launch_.finally[i].first;
    const bool has_run = is_over_ && !check.cannot_run();
    if (check.cannot_run() && result.stopped.empty())
      result.stopped = "the shell cannot run the check \"" + name + "\": it " + check.ending() + check.output().last_lines();
    check.cancel();
    result.coverage.finally[name] = {has_run ? 1U : 0U, has_run && check.ready() ? 1U : 0U};
    if (has_run && !check.ready()) result.failed_checks.push_back({name, check.ending(), check.output().last_lines(""), timeout_});
  }
}

}  // namespace clio
