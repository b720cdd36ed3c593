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

constexpr Time kTimeToStart = 3 * kSecond;  // a first election may still be under way

bool has_succeeded(const Invoked& one) { return one.outcome == "ok"; }

bool is_linearizable(const RunRecord& record) {
  return record.history && check(*record.history, kLinearizable, {.explain = false}).answer == Answer::satisfied;
}

/// The shares of a pace's updates that succeed in time, before and after a forced election.
struct Service {
  double before = 0, after = 0;
};

/// All sessions update at once, twice in each time scale. In between no node hears another for a while.
Service service_under(const Subject& subject, const Site& site, Scenario scenario, Time scale, Time slowest) {
  constexpr Time kWindow = 4, kSilence = 3, kElection = 3;  // in time scales
  const Time window = kWindow * scale, second_window = (kWindow + kSilence + kElection) * scale;
  scenario.faults.slow_sync = 2 * slowest;  // most nodes get less
  scenario.faults.lag = slowest / 2;
  scenario.duration = second_window + window;
  scenario.schedule.emplace();
  if (scenario.nodes > 1) scenario.schedule->push_back({.kind = Fault::Kind::round, .at = window, .until = window + kSilence * scale});
  Workload& workload = scenario.workload;
  workload.reads = 0;
  workload.operations = 4 * kWindow * workload.sessions;
  scenario.plan = draw_plan(workload, Random(scenario.seed).fork(kPlan));
  for (std::size_t i = 0; i < scenario.plan->size(); ++i) {
    const Time at = static_cast<Time>(i / workload.sessions) * (scale / 2);
    (*scenario.plan)[i].think = 0;
    (*scenario.plan)[i].at = i < workload.operations / 2 ? at : at - window + second_window;
  }
  Service service;
  for (const Invoked& one : survey_run(subject, site, scenario).invoked) {
    const double share = has_succeeded(one) ? 2 / static_cast<double>(workload.operations) : 0;
    if (one.ended <= window) service.before += share;
    if (one.call.at >= second_window && one.ended <= scenario.duration) service.after += share;
  }
  return service;
}

}  // namespace

Time slowest_sync_of(const Subject& subject, const Site& site, Scenario calm, Time scale) {
  constexpr Time kStep = 3, kSlowestMin = 100;
  constexpr int kStepsMax = 5;
  calm.workload.sessions = std::max<std::size_t>(calm.workload.sessions, majority(calm.nodes));
  std::optional<Service> usual;  // measured only if it is needed
  Time slowest = scale / 4;
  for (int steps = 0; steps < kStepsMax && slowest / kStep >= kSlowestMin; ++steps, slowest /= kStep) {
    const Service service = service_under(subject, site, calm, scale, slowest);
    const auto is_half_of = [&](const Service& other) { return 2 * service.before >= other.before && 2 * service.after >= other.after; };
    if (!usual && is_half_of({1, 1})) break;
    if (!usual) usual = service_under(subject, site, calm, scale, 0);
    if (is_half_of(*usual)) break;
  }
  return std::max(slowest, kSlowestMin);
}

bool takes_appends(const Subject& subject, const Site& site, Scenario calm, Time scale) {
  const Time start = std::max(kTimeToStart, 2 * scale);
  calm.workload.object = "list";
  calm.workload.sessions = calm.workload.keys = 1;
  calm.schedule.emplace();
  // The first append may only find out who leads.
  calm.plan = {{.operation = Operation::write, .value = 1, .at = start},
               {.operation = Operation::write, .value = 2, .think = scale},
               {.operation = Operation::write, .value = 3},
               {.think = scale}};
  const RunRecord record = survey_run(subject, site, calm);
  return record.invoked.size() == calm.plan->size() && std::all_of(record.invoked.begin() + 1, record.invoked.end(), has_succeeded) &&
         is_linearizable(record);
}

bool starts_empty(const Subject& subject, const Site& site, Scenario calm) {
  calm.workload.sessions = 1;
  calm.schedule.emplace();
  calm.plan = Plan(1);
  const RunRecord record = survey_run(subject, site, calm);
  // Another choice of the server file might give the keys other values.
  return !record.choices && record.history && record.history->header().initial.is_null() && record.history->header().initial_of.empty() &&
         record.history->size() == 1 && has_succeeded(record.invoked.front());
}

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
  calm.workload.sessions = 2;
  calm.schedule.emplace();
  // The second session expects nothing in the key, so its cas must not succeed.
  calm.plan = {{.operation = Operation::write, .value = 1, .at = kTimeToStart},
               {.operation = Operation::cas, .value = 2},
               {.session = 1, .operation = Operation::cas, .value = 3, .at = 2 * kTimeToStart},
               {.session = 1}};
  const RunRecord record = survey_run(subject, site, calm);
  return std::all_of(record.invoked.begin(), record.invoked.end(), has_succeeded) && is_linearizable(record);
}

}  // namespace clio::run
