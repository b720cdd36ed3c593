// Tested by tests/simulator/servers/snapshots_test.cpp.
#include "src/simulator/swarm/same_past.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "src/simulator/swarm/fault_profile.hpp"

namespace clio::run {
namespace {

/// If it does not, the reads before the history depend on the plan.
bool reads_anything(const Scenario& scenario) {
  const auto reads = [](const Call& call) { return call.operation != Operation::write; };
  return scenario.workload.final_reads || !scenario.workload.is_plain() ||
         (scenario.plan && std::any_of(scenario.plan->begin(), scenario.plan->end(), reads));
}

template <class Settings, class... Values>
void blank_out(Settings& settings, const Settings& blank, Values Settings::*... members) {
  ((settings.*members = blank.*members), ...);
}

/// Of the items from the first difference on.
template <class Item>
Time earliest_different(const std::vector<Item>& one, const std::vector<Item>& other) {
  const auto [mine, theirs] = std::mismatch(one.begin(), one.end(), other.begin(), other.end());
  return std::min(mine == one.end() ? kAlways : mine->at, theirs == other.end() ? kAlways : theirs->at);
}

Time same_calls_until(const Scenario& one, const Scenario& other) {
  std::vector<std::pair<Plan, Plan>> of_sessions(one.workload.sessions);
  for (const Call& call : *one.plan) of_sessions[call.session].first.push_back(call);
  for (const Call& call : *other.plan) of_sessions[call.session].second.push_back(call);
  Time until = kAlways;
  for (const auto& [mine, theirs] : of_sessions) until = std::min(until, earliest_different(mine, theirs));
  return until;
}

Time same_faults_until(const std::vector<Fault>& one, std::vector<Fault> other) {
  Time until = kAlways;
  for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
    // A crash in a sync uses its end from the beginning.
    if (one[i].until != other[i].until && !one[i].in_sync)
      until = std::min({until, one[i].until, std::exchange(other[i].until, one[i].until)});
  }
  return std::min(until, earliest_different(one, other));
}

/// The run does not begin to heal before this.
Time time_of_last_call(const Plan& plan) {
  Time last = 0;
  for (const Call& call : plan) last = std::max(last, call.at);
  return last;
}

}  // namespace

bool hits_disks(const Scenario& scenario) {
  const Faults& faults = scenario.faults;
  if (faults.forgets != 0) return true;
  if (scenario.schedule) return std::any_of(scenario.schedule->begin(), scenario.schedule->end(), std::mem_fn(&Fault::is_of_disk));
  const std::vector<Fault::Kind> kinds = recurring_kinds(faults, /*managed=*/true);
  return std::ranges::any_of(kinds, [](Fault::Kind kind) { return Fault{.kind = kind}.is_of_disk(); });
}

Scenario what_the_start_uses(const Scenario& scenario) {
  const Scenario blank;
  Scenario start = scenario;
  start.seed = scenario.seed_of_start();
  start.cores = scenario.cores_of_hosts();
  blank_out(start, blank, &Scenario::start_seed, &Scenario::reseed, &Scenario::fewer_rounds, &Scenario::plan, &Scenario::schedule,
            &Scenario::duration, &Scenario::deadline, &Scenario::majority_serves, &Scenario::rejoin);
  blank_out(start.workload, blank.workload, &Workload::operations, &Workload::reads, &Workload::cas, &Workload::skew, &Workload::rotates,
            &Workload::one_writer, &Workload::version_order, &Workload::think, &Workload::bursts, &Workload::final_reads,
            &Workload::on_demand);
  // The other faults come from a schedule, which begins with the history.
  start.faults = lasting_faults(scenario.faults);
  blank_out(start.faults, blank.faults, &Faults::delay_min, &Faults::delay_mean, &Faults::far_min, &Faults::far_mean, &Faults::lag,
            &Faults::loss, &Faults::duplication, &Faults::old_duplicates, &Faults::reordering, &Faults::reordering_max, &Faults::split,
            &Faults::slow_sync, &Faults::garbage);
  return start;
}

bool same_start(const Scenario& one, const Scenario& other) {
  const auto only_writes = [](const Scenario& scenario) {
    return scenario.plan && !reads_anything(scenario) && !scenario.workload.opening_reads;
  };
  const bool open_alike = (reads_anything(one) && reads_anything(other)) || (only_writes(one) && only_writes(other));
  return one == other || (open_alike && hits_disks(one) == hits_disks(other) && what_the_start_uses(one) == what_the_start_uses(other));
}

Time same_until(const Scenario& one, const Scenario& other) {
  Time until = kAlways;
  for (const Scenario* scenario : {&one, &other}) {
    if (scenario->reseed && one.reseed != other.reseed) until = std::min(until, scenario->reseed->at);
  }
  Scenario alike = other;
  alike.reseed = one.reseed;
  if (alike == one) return until;
  if (!one.plan || !one.schedule || !other.plan || !other.schedule) return 0;
  alike.plan = one.plan, alike.schedule = one.schedule, alike.duration = one.duration;
  alike.workload.final_reads = one.workload.final_reads;
  if (alike != one) return 0;
  if (one.duration != other.duration) until = std::min({until, one.duration, other.duration});
  return std::min({until, same_calls_until(one, other), same_faults_until(*one.schedule, *other.schedule), time_of_last_call(*one.plan),
                   time_of_last_call(*other.plan)});
}

}  // namespace clio::run
