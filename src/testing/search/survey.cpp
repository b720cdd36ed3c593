// Tested by tests/testing/search/swarm_test.cpp.
#include "src/testing/search/survey.hpp"

#include <algorithm>
#include <optional>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/swarm/episodes.hpp"
#include "src/simulator/swarm/fault_profile.hpp"

namespace clio::run {
namespace {

constexpr Time kTimeToStart = 3 * kSecond;  // a first election may still be under way
constexpr const char* kDoubtfulSurvey = "calibration-failed";

bool has_succeeded(const Invoked& one) { return one.outcome == "ok"; }
bool is_successful_update(const Invoked& one) { return has_succeeded(one) && one.call.operation != Operation::read; }

bool reads_an_element(const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::read && history.status(op) == Status::ok && !history.value_at(history.value(op)).as_array()->empty())
      return true;
  }
  return false;
}

/// Such runs can share a start.
void only_update(Workload& workload) {
  workload.reads = 0;
  workload.opening_reads = workload.cas > 0 || !workload.is_plain();
}

/// All sessions update twice before the first fault, and right after each. Then they take turns.
Plan plan_of_outages(const Outages& outages, Workload workload, Random random) {
  const Time first = outages.schedule.front().at;
  std::vector<Time> times;
  for (const Time at : {first / 2, 3 * first / 4}) times.insert(times.end(), workload.sessions, at);
  for (Time at = first; at < outages.duration; at += outages.between_calls)
    times.insert(times.end(), std::ranges::count(outages.schedule, at, &Fault::at) > 0 ? workload.sessions : 1, at + kMillisecond);
  workload.operations = times.size();
  Plan plan = draw_plan(workload, random);
  for (std::size_t i = 0; i < plan.size(); ++i) plan[i].think = 0, plan[i].at = times[i];
  return plan;
}

bool gives_times(const Swarm& swarm) {
  const auto is_given_time = [&](const FaultMember* member) {
    return std::holds_alternative<Time Faults::*>(member->field) && !member->name.ends_with("_every") && member->name != "threads_for" &&
           swarm.fixed.contains(member->name);
  };
  return std::ranges::any_of(fault_members(), is_given_time);
}

}  // namespace

Scenario with_only_pauses(Scenario like) {
  like.faults = {};
  like.schedule.emplace();
  like.plan.emplace();
  for (std::size_t session = 0; session < like.workload.sessions; ++session)  // some sessions may ask followers
    like.plan->push_back({.session = session, .operation = Operation::write, .value = std::ssize(*like.plan) + 1, .at = kTimeToStart});
  like.workload.final_reads = like.rejoin = true;
  like.workload.on_demand = like.majority_serves = false;
  like.reseed.reset(), like.fewer_rounds.reset();
  return like;
}

Survey::Survey(const Subject& subject, const Site& site, const Swarm& swarm, std::size_t sessions_max)
    : subject_(subject), site_(site), allowed_(all_faults_of(swarm)), has_given_times_(gives_times(swarm)), sessions_max_(sessions_max) {}

/// Completes the scenario, so that it makes the same run again.
RunRecord Survey::run(Scenario& scenario) try {
  Site site = site_;
  if (!subject_.traits().in_memory) site.folder = folder_.emplace().path();
  site.keep = Site::Keep::nothing;
  site.snapshots = snapshots_.get();
  scenario.workload.final_reads = scenario.rejoin;
  if (!subject_.traits().in_memory) scenario.choices.emplace();
  RunRecord record = subject_.run(scenario, site);
  if (site.surveyed && record.findings.empty()) site.surveyed(record);
  if (const Finding* const why = record.why_unfinished()) {
    record.invoked.clear();
    const std::string& cause = why->ending && !why->remark.empty() ? why->remark : why->what;
    if (!doubt_ && !site.stopped())
      doubt_ = {kDoubtfulSurvey, "a calibration run did not finish, so the swarm may use unsuitable settings and find fewer bugs: " +
                                     cause.substr(0, cause.find('\n'))};
  }
  has_run_ = has_run_ || record.why_unfinished() == nullptr;  // else the first seed's run says why
  claimants_ = claimants_.with(record.observed.claimants);
  with_peers_ = with_peers_.with(record.observed.with_peers);
  const auto is_early_answer = [](const Invoked& one) {
    return is_successful_update(one) && one.call.session == 0 && one.ended < kTimeToStart;
  };
  serves_early_ = serves_early_ || std::ranges::any_of(record.invoked, is_early_answer);
  has_answer_ = has_answer_ || std::ranges::any_of(record.invoked, has_succeeded);
  return record;
} catch (const std::runtime_error& error) {  // the first seed's run will say the same
  return RunRecord::unfinished(Grade::not_run, error.what());
}

std::vector<Finding> Survey::news_in(const RunRecord& record) const {
  std::vector<Finding> findings = record.findings;
  if (site_.is_known) std::erase_if(findings, site_.is_known);
  return findings;
}

void Survey::judge(const Scenario& scenario, const RunRecord& record, bool is_allowed) {
  const bool has_faults = !scenario.schedule->empty() || scenario.faults.slow_sync > 0;
  is_allowed = is_allowed && scenario.workload.sessions <= sessions_max_ && !(has_faults && has_given_times_);
  if (failure_ || !site_.failure_in || (doubt_ && !is_allowed)) return;
  std::string what = site_.failure_in(scenario, record, folder_ ? folder_->path() : std::filesystem::path());
  if (what.empty()) return;
  if (is_allowed)
    failure_ = {scenario, std::move(what), site_.first_seed};
  else
    doubt_ = {kDoubtfulSurvey,
              "a calibration run failed. The gate ignores this, because that run used faults or extra clients that the configuration does "
              "not allow. The failure: " +
                  what};
}

std::optional<bool> Survey::needs_some_minority(const Scenario& calm) {
  Scenario scenario = with_only_pauses(calm);
  RunRecord record = run(scenario);
  const auto is_untested = [&] { return record.coverage.rejoined.asked == 0; };
  if (is_untested() && record.findings.empty()) {  // the leader has no session, or was not yet elected
    scenario = calm;
    ask_every_node(scenario);
    scenario = with_only_pauses(scenario);
    for (Call& call : *scenario.plan) call.at = std::max(call.at, calm.liveness / 2);
    record = run(scenario);
  }
  const bool stops = std::erase_if(record.findings, [](const Finding& finding) { return finding.code == kNotBack; }) > 0;
  judge(scenario, record);
  return is_untested() && !stops ? std::nullopt : std::optional(stops);
}

void Survey::ask_every_node(Scenario& calm) const {
  const std::size_t largest_role = std::ranges::max(calm.cluster().groups(), {}, &Cluster::Group::size).size;
  calm.workload.sessions = std::max(calm.workload.sessions, std::min(largest_role, sessions_max_));
}

/// A store of registers rejects appends, and returns null for a list. That ends the run, but is no reason for doubt.
RunRecord Survey::run_on_lists(Scenario& calm) {
  const std::optional<Warning> earlier_doubt = doubt_;
  RunRecord record = run(calm);
  if (record.why_unfinished() == nullptr) return record;
  Scenario only_appends = calm;
  std::erase_if(*only_appends.plan, [](const Call& call) { return call.operation == Operation::read; });
  RunRecord second = run(only_appends);
  if (second.why_unfinished() != nullptr || std::ranges::any_of(second.invoked, has_succeeded)) return record;
  doubt_ = earlier_doubt;
  return second;
}

/// Nobody has promised that a server survives an operation which it does not know.
Survey::Ability Survey::ability(bool has_it, const Scenario& scenario, const RunRecord& record) {
  if (has_it) judge(scenario, record);
  const std::vector<Finding> news = news_in(record);
  const Finding* const assertion = first_of(news, Grade::assertion_failed);
  const Finding* const trouble = assertion != nullptr ? assertion : record.find(Grade::server_exited);
  return {has_it, has_it || trouble == nullptr ? "" : trouble->what};
}

/// All sessions update at once, twice in each time scale. In between no node hears another for a while.
Survey::Success Survey::success_under(Scenario scenario, Time scale, Time slowest) {
  constexpr Time kWindow = 4, kSilence = 3, kElection = 3;  // in time scales
  const Time window = kWindow * scale, second_window = (kWindow + kSilence + kElection) * scale;
  scenario.faults.slow_sync = 2 * slowest;  // most nodes get less
  scenario.faults.lag = slowest / 2;
  scenario.duration = second_window + window;
  scenario.schedule.emplace();
  if (scenario.nodes > 1) scenario.schedule->push_back({.kind = Fault::Kind::round, .at = window, .until = window + kSilence * scale});
  Workload& workload = scenario.workload;
  only_update(workload);
  workload.operations = 4 * kWindow * workload.sessions;
  scenario.plan = draw_plan(workload, Random(scenario.seed).fork(kPlan));
  for (std::size_t i = 0; i < scenario.plan->size(); ++i) {
    const Time at = static_cast<Time>(i / workload.sessions) * (scale / 2);
    (*scenario.plan)[i].think = 0;
    (*scenario.plan)[i].at = i < workload.operations / 2 ? at : at - window + second_window;
  }
  const RunRecord record = run(scenario);
  const bool may_cut = scenario.nodes == 1 || allowed_.partition_every > 0;
  judge(scenario, record, may_cut && (slowest == 0 || (allowed_.forgets != 0 && allowed_.delay_mean != Faults().delay_mean)));
  Success success;
  for (const Invoked& one : record.invoked) {
    const double share = has_succeeded(one) ? 2 / static_cast<double>(workload.operations) : 0;
    if (one.ended <= window) success.before += share;
    if (one.call.at >= second_window && one.ended <= scenario.duration) success.after += share;
  }
  return success;
}

Time Survey::slowest_sync(Scenario calm, Time scale) {
  constexpr Time kStep = 3, kSlowestMin = 100;
  constexpr int kStepsMax = 4;
  calm.workload.sessions = std::max<std::size_t>(calm.workload.sessions, majority(calm.nodes));
  std::optional<Success> usual;  // measured only if it is needed
  Time slowest = scale / 12;     // an election needs several syncs and packets in a row
  for (int steps = 0; steps < kStepsMax && slowest / kStep >= kSlowestMin; ++steps, slowest /= kStep) {
    const Success success = success_under(calm, scale, slowest);
    const auto is_half_of = [&](const Success& other) { return 2 * success.before >= other.before && 2 * success.after >= other.after; };
    if (!usual && is_half_of({1, 1})) break;
    if (steps == 0 && success.before * success.after == 0) continue;
    if (!usual) usual = success_under(calm, scale, 0);
    if (is_half_of(*usual)) break;
  }
  return std::max(slowest, kSlowestMin);
}

/// After each of three writes, the next session reads at doubling delays. The last change that a read sees gives the result.
Time Survey::spread(Scenario calm, Swarm::Episodes episodes) {
  constexpr Time kFirst = 2 * kMillisecond, kLast = 2048 * kMillisecond, kPeriod = 2370 * kMillisecond;  // not a multiple of usual timers
  const std::size_t sessions = std::min(calm.workload.sessions, nodes_of_episodes(calm.cluster()).size);
  calm.schedule.emplace();
  Plan& plan = calm.plan.emplace();
  for (std::int64_t turn = 0; turn < 3; ++turn) {
    const std::size_t writer = static_cast<std::size_t>(turn) % sessions;
    const Time at = kTimeToStart + turn * kPeriod;
    plan.push_back({.session = writer, .operation = Operation::write, .value = turn + 1, .at = at});
    for (Time delay = kFirst; delay <= kLast; delay *= 2) plan.push_back({.session = (writer + 1) % sessions, .at = at + delay});
  }
  for (Call& call : plan) {
    if (episodes == Swarm::Episodes::moving) call.node = call.session;
  }
  const RunRecord record = run(calm);
  judge(calm, record);
  Time longest = kFirst, written_at = 0;
  std::optional<ValueId> seen;
  for (std::size_t i = 0; !record.invoked.empty() && i < record.history->size(); ++i) {
    const clio::Operation op = record.history->at(id_at<OpId>(i));
    if (op.kind != Kind::read) written_at = op.call;
    if (op.status != Status::ok) continue;
    const bool is_news = op.kind != Kind::read || std::exchange(seen, op.value).value_or(op.value) != op.value;
    if (is_news) longest = std::max(longest, microseconds_of(op.response - written_at, record.history->header().time_unit));
  }
  return std::min(longest, kLast);
}

Survey::Ability Survey::appends(Scenario calm, Time scale) {
  const Time start = std::max(kTimeToStart, 2 * scale);
  calm.workload.object = "list";
  calm.schedule.emplace();
  // The first append may only find out who leads.
  calm.plan = {{.operation = Operation::write, .value = 1, .at = start},
               {.operation = Operation::write, .value = 2, .think = scale},
               {.operation = Operation::write, .value = 3},
               {.think = scale}};
  RunRecord record = run_on_lists(calm);
  const auto has_lists = [&] { return !record.invoked.empty() && reads_an_element(*record.history); };
  if (!has_lists() && !record.invoked.empty() && !serves_early_ &&
      news_in(record).empty()) {  // a follower may reject updates, and so may every node until an election is over
    constexpr std::int64_t kTries = 10;
    ask_every_node(calm);
    calm.plan->clear();
    for (std::int64_t i = 1; i <= kTries; ++i) {
      for (std::size_t session = 0; session < calm.workload.sessions; ++session) {
        calm.plan->push_back({.session = session, .operation = Operation::write, .value = std::ssize(*calm.plan) + 1, .at = i * start});
        calm.plan->push_back({.session = session, .think = scale});
      }
    }
    record = run_on_lists(calm);
  }
  return ability(has_lists(), calm, record);
}

bool Survey::starts_empty(Scenario calm) {
  calm.workload.sessions = 1;
  calm.schedule.emplace();
  calm.plan = Plan(1);
  const RunRecord record = run(calm);
  judge(calm, record);
  // Another choice of the server file might give the keys other values.
  return !record.choices && record.history && record.history->header().initial.is_null() && record.history->header().initial_of.empty() &&
         record.history->size() == 1 && record.invoked.size() == 1 && has_succeeded(record.invoked.front());
}

Failover Survey::failover(Scenario calm, bool real_time) {
  // The peers of a node that loses power, or stands still, must wait for their timeouts.
  const bool crashes = !real_time && (allowed_.crash_every > 0 || allowed_.pause_every == 0);
  const bool is_allowed = (crashes ? allowed_.crash_every : allowed_.pause_every) > 0;
  if (crashes && is_allowed && !has_power_failures(allowed_)) calm.faults.forgets = 0;
  const Cluster cluster = calm.cluster();
  const std::size_t largest_role = std::ranges::max(cluster.groups(), {}, &Cluster::Group::size).size;
  calm.workload.sessions = std::max({std::size_t{3}, calm.workload.sessions, largest_role});
  only_update(calm.workload);
  return measure_failover(cluster, crashes ? Fault::Kind::crash : Fault::Kind::pause, !real_time, [&](const Outages& outages) {
    calm.schedule = outages.schedule;
    calm.duration = outages.duration;
    calm.plan = plan_of_outages(outages, calm.workload, Random(calm.seed).fork(kPlan));
    calm.workload.operations = calm.plan->size();
    RunRecord record = run(calm);
    judge(calm, record, is_allowed);
    claimants_ = claimants_.with(record.observed.hubs);
    return OutageCalls{std::move(record.invoked), record.observed.first_leaders};
  });
}

const char* Survey::design(const Cluster& cluster, const Failover& failover) const {
  const auto is_apart = [&](const Cluster::Group& group) {
    return group.takes_faults() && group.size > 1 && with_peers_.intersected(group.nodes()).empty();
  };
  if (std::ranges::any_of(cluster.groups(), is_apart)) return kNodesApart;
  if (!claimants_.empty() || (failover.takes_over && !with_peers_.empty())) return kWithLeader;
  return with_peers_.empty() ? kWithoutLeader : kPeersTalk;
}

Survey::Ability Survey::cas(Scenario calm) {
  const std::size_t other = std::min<std::size_t>(2, calm.workload.sessions) - 1;
  calm.schedule.emplace();
  // A second session expects nothing in the key, so its cas must not succeed.
  calm.plan = {{.operation = Operation::write, .value = 1, .at = kTimeToStart},
               {.operation = Operation::cas, .value = 2},
               {.session = other, .operation = Operation::cas, .value = 3, .at = 2 * kTimeToStart},
               {.session = other}};
  RunRecord record = run(calm);
  const auto is_answered_cas = [](const Invoked& one) { return one.call.operation == Operation::cas && has_succeeded(one); };
  if (!record.invoked.empty() && std::ranges::none_of(record.invoked, is_successful_update) && news_in(record).empty()) {
    // Not even the write has succeeded. Each session gets enough tries for a client that moves on after a rejection.
    ask_every_node(calm);
    calm.plan->clear();
    for (std::size_t session = 0; session < calm.workload.sessions; ++session) {
      for (std::size_t i = 0; i <= calm.nodes; ++i) {
        calm.plan->push_back({.session = session,
                              .operation = i < calm.nodes ? Operation::write : Operation::cas,
                              .value = std::ssize(*calm.plan) + 1,
                              .at = static_cast<Time>(session + 2) * kTimeToStart});
      }
    }
    record = run(calm);
  }
  // Some clients answer a cas that does not match with fail. One answer is enough, because it may be wrong.
  const Ability found = ability(std::ranges::any_of(record.invoked, is_answered_cas), calm, record);
  // A cas that is refused must not write. A client that takes it for a write gives no usable answer.
  if (!found.has_it && found.trouble.empty() && record.coverage.unusable_answers.empty()) judge(calm, record);
  return found;
}

}  // namespace clio::run
