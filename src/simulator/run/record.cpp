// Tested by tests/testing/search/subject_test.cpp.
#include "src/simulator/run/record.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "src/simulator/swarm/fault_profile.hpp"

namespace clio::run {

const Finding* RunRecord::why_unfinished() const {
  const Finding* const cut_short = find(Grade::cut_short);
  return cut_short != nullptr ? cut_short : find(Grade::not_run);
}

void RunRecord::take_course_from(RunRecord told) {
  invoked = std::move(told.invoked);
  schedule = std::move(told.schedule);
  choices = std::move(told.choices);
  healed_at = told.healed_at;
  findings = std::move(told.findings);
  remarks = std::move(told.remarks);
  rounds = std::move(told.rounds);
  held = std::move(told.held);
  message_faults = std::move(told.message_faults);
  observed = told.observed;
  contacts = std::move(told.contacts);
  log_patterns = std::move(told.log_patterns);
  if (told.coverage.runs > 0) coverage = std::move(told.coverage);
}

Time microseconds_of(clio::Time time, const TimeUnit& unit) {
  constexpr double kLongest = 1e18;
  const int digits = unit.exponent.value_or(-6) + 6;
  return digits == 0 ? time : std::llround(std::clamp(static_cast<double>(time) * std::pow(10.0, digits), -kLongest, kLongest));
}

RunRecord record_of(History history) {
  RunRecord record;
  std::ostringstream text;
  WriteOptions lossy;
  lossy.lossy = true;
  (void)write_native(history, text, lossy);
  record.hash = hash_of(text.view());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const auto op = static_cast<OpId>(i);
    record.figures.add(history.status(op));
    if (history.timed() && history.status(op) == Status::ok)
      record.figures.latencies.push_back(microseconds_of(history.response(op) - history.call(op), history.header().time_unit));
  }
  record.history = std::make_shared<const History>(std::move(history));
  return record;
}

Scenario as_run(Scenario scenario, const RunRecord& record) {
  Plan& plan = scenario.plan.emplace();
  for (const Invoked& one : record.invoked) {
    if (one.place) plan.push_back(one.call);
  }
  scenario.schedule = record.schedule;
  scenario.choices = record.choices;
  if (record.coverage.simulated_runs > 0) scenario.cores = scenario.cores_of_hosts();
  if (scenario.faults.swarm) scenario.faults = lasting_faults(scenario.faults);
  scenario.faults.commands.clear();
  scenario.workload.on_demand = false;
  scenario.fewer_rounds.reset();
  return scenario;
}

}  // namespace clio::run
