// Tested by tests/search/swarm_test.cpp.
#include "src/search/survey.hpp"

#include <algorithm>
#include <optional>

#include "adapters/input/temporary.hpp"
#include "checker/check.hpp"
#include "checker/models/catalogue.hpp"
#include "src/run/time_scale.hpp"

namespace clio::run {
namespace {

RunRecord survey_run(const Subject& subject, Site site, Scenario scenario) try {
  std::optional<TemporaryFolder> folder;
  if (!subject.traits().in_memory) site.folder = folder.emplace().path();
  site.keep = Site::Keep::nothing;
  scenario.workload.final_reads = false;
  if (!subject.traits().in_memory) scenario.choices.emplace();
  RunRecord record = subject.run(scenario, site);
  return record.why_unfinished() == nullptr ? record : RunRecord();
} catch (const std::runtime_error& error) {  // the first seed's run will say the same
  return RunRecord::unfinished(Grade::not_run, error.what());
}

}  // namespace

Time time_scale_of(const Subject& subject, const Site& site, Scenario calm, Fault::Kind stop) {
  calm.workload.sessions = std::max<std::size_t>(3, calm.nodes);
  calm.workload.reads = 0;
  return time_scale_of(
      calm.nodes, stop,
      [&](const Outages& outages) {
        calm.schedule = outages.schedule;
        calm.duration = outages.duration;
        calm.workload.operations = static_cast<std::size_t>(outages.duration / outages.between_calls);
        calm.plan = draw_plan(calm.workload, Random(calm.seed).fork(kPlan));
        Time at = 0;
        for (Call& call : *calm.plan) call.think = 0, call.at = at += outages.between_calls;
        return survey_run(subject, site, calm).invoked;
      },
      calm.roles);
}

bool takes_cas(const Subject& subject, const Site& site, Scenario calm) {
  constexpr Time kTimeToStart = 3 * kSecond;  // a first election may still be under way
  calm.workload.sessions = 2;
  calm.schedule.emplace();
  // The second session expects nothing in the key, so its cas must not succeed.
  calm.plan = {{.operation = Operation::write, .value = 1, .at = kTimeToStart},
               {.operation = Operation::cas, .value = 2},
               {.session = 1, .operation = Operation::cas, .value = 3, .at = 2 * kTimeToStart},
               {.session = 1}};
  const RunRecord record = survey_run(subject, site, calm);
  const auto succeeded = [](const Invoked& one) { return one.outcome == "ok"; };
  return record.history && std::all_of(record.invoked.begin(), record.invoked.end(), succeeded) &&
         check(*record.history, kLinearizable, {.explain = false}).answer == Answer::satisfied;
}

}  // namespace clio::run
