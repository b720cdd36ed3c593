// Tested by tests/gate/finally_test.cpp.
#include "src/servers/final_checks.hpp"

#include <algorithm>
#include <utility>

#include "src/clients/client_run.hpp"

namespace clio {

FinalChecks::FinalChecks(Runtime& runtime, const Launch& launch, run::Time timeout) : launch_(launch), timeout_(timeout) {
  for (const auto& [name, command] : launch.finally) checks_.emplace_back(runtime, launch, "finally", command, timeout).back_off();
}

bool FinalChecks::are_over() {
  if (!std::exchange(have_begun_, true)) {
    for (Readiness& check : checks_) check.await([] { return true; });
  }
  return std::ranges::all_of(checks_, &Readiness::decided);
}

void FinalChecks::finish(ClientRunResult& result) {
  for (std::size_t i = 0; i < checks_.size(); ++i) {
    Readiness& check = checks_[i];
    const std::string& name = launch_.finally[i].first;
    const bool has_run = have_begun_ && check.decided() && (check.ready() || !check.cannot_run());
    if (!check.ready() && check.cannot_run() && result.stopped.empty())
      result.stopped = "the shell cannot run the check \"" + name + "\": it " + check.ending() + check.output().last_lines();
    check.cancel();
    result.coverage.finally[name] = {has_run ? 1U : 0U, check.ready() ? 1U : 0U};
    if (has_run && !check.ready()) result.failed_checks.push_back({name, check.ending(), check.output().last_lines(""), timeout_});
  }
}

}  // namespace clio
