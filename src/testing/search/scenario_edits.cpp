// Tested by tests/testing/search/shrink_test.cpp.

#include "src/testing/search/scenario_edits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checker/support/sort_and_unique.hpp"
#include "src/simulator/scenario/fault_table.hpp"

namespace clio::run {
namespace {

/// As JSON. A step of a transaction is an object with a "key", or Maelstrom's [function, key, value].
std::vector<std::string> keys_of_call(const Call& call) {
  if (call.request.is_null()) return {std::to_string(call.key)};
  std::vector<std::string> keys;
  for (const Value& step : call.steps() != nullptr ? *call.steps() : Value::Array{call.request}) {
    const Value::Array* const parts = step.as_array();
    const Value* const key = parts != nullptr && parts->size() == 3 ? &(*parts)[1] : step.member("key");
    if (key == nullptr && step.member("from") != nullptr) return {};  // a scan
    if (key != nullptr) keys.push_back(key->to_json());
  }
  return keys;
}

/// For each call, whether it ended otherwise than the one before it in its session.
std::vector<bool> turning_calls(std::span<const Invoked> invoked) {
  std::vector<bool> turning;
  std::map<std::size_t, std::string_view> before;
  for (const Invoked& one : invoked)
    turning.push_back(std::exchange(before.emplace(one.call.session, "ok").first->second, one.outcome) != one.outcome);
  return turning;
}

/// Numbers what the calls have in `member` from 0, in the same order. Returns how many numbers there are.
template <class Number>
std::size_t renumber(Plan& plan, Number Call::* member, std::size_t count_max) {
  std::map<Number, Number> numbers;
  for (const Call& call : plan) numbers[call.*member];
  std::size_t count = 0;
  for (auto& [old, number] : numbers) number = static_cast<Number>(std::min(count++, count_max - 1));
  for (Call& call : plan) call.*member = numbers[call.*member];
  return std::clamp<std::size_t>(count, 1, count_max);
}

std::vector<ChanceFault> listed_chance_faults() {
  std::vector<ChanceFault> all;
  all.push_back({"delay", [](Scenario& scenario) {
                   scenario.faults.delay_min = std::min(scenario.faults.delay_min, Faults().delay_min);
                   scenario.faults.delay_mean = std::min(scenario.faults.delay_mean, Faults().delay_mean);
                   scenario.faults.lag = 0;
                 }});
  all.push_back({"slow syncs", [](Scenario& scenario) { scenario.faults.slow_sync = 0; }});
  for (const FaultType& type : fault_table()) {
    if (type.chance.ratio != nullptr) all.push_back({type.name, [&type](Scenario& scenario) { scenario.faults.*type.chance.ratio = 0; }});
  }
  all.push_back(
      {"duplication (of old datagrams after a restart)", [](Scenario& scenario) { scenario.faults.old_duplicates = 0; }, "duplication"});
  all.push_back({"clock (skew and drift)", [](Scenario& scenario) { scenario.faults.skew_max = scenario.faults.drift_ppm = 0; }, "clock"});
  all.push_back({"garbage", [](Scenario& scenario) { scenario.faults.garbage = 0; }});
  all.push_back({"disk", [](Scenario& scenario) {
                   Faults& faults = scenario.faults;
                   const bool had_power_failures = std::exchange(faults.forgets, 0) != 0;
                   faults.sync = Faults().sync;
                   faults.torn = faults.kills = faults.in_sync = faults.garbage = 0;
                   for (Fault& fault : *scenario.schedule) {
                     if (fault.in_sync) fault.amount = 0;
                     fault.torn = fault.kill = fault.in_sync = false;
                     if (had_power_failures) fault.lost_to = {};
                   }
                 }});
  return all;
}

/// A request names its keys itself, and may name its session. So these keep their numbers.
bool has_requests(const Scenario& scenario) {
  return std::any_of(scenario.plan->begin(), scenario.plan->end(), [](const Call& call) { return !call.request.is_null(); });
}

}  // namespace

Scenario cut_at(Scenario scenario, Time end, std::span<const Invoked> invoked) {
  std::vector<bool> kept(scenario.plan->size());
  for (const Invoked& one : invoked) {
    if (one.place) kept[*one.place] = one.began <= end;
  }
  std::size_t place = 0;
  std::erase_if(*scenario.plan, [&](const Call&) { return !kept[place++]; });
  std::erase_if(*scenario.schedule, [&](const Fault& fault) { return fault.at > end; });
  return healed_by(std::move(scenario), std::max<Time>(end, 0) / kMillisecond * kMillisecond + kMillisecond);
}

Scenario starting_at(Scenario scenario, Time start) {
  std::erase_if(*scenario.plan, [&](const Call& call) { return call.at < start; });
  std::erase_if(*scenario.schedule, [&](const Fault& fault) { return fault.until <= start; });
  // Most protocols elect a leader within two seconds.
  return with_shorter_gaps(std::move(scenario), 2 * kSecond, 0, start);
}

Scenario healed_by(Scenario scenario, Time healed_at) {
  scenario.duration = std::min(scenario.duration, healed_at);
  std::erase_if(*scenario.schedule, [&](const Fault& fault) { return fault.at >= healed_at; });
  for (Fault& fault : *scenario.schedule) fault.until = std::min(fault.until, healed_at);
  return scenario;
}

Call pinned(const Invoked& invoked) {
  Call call = invoked.call;
  call.at = invoked.began;
  call.think = 0;
  return call;
}

Plan calls_around(std::span<const Invoked> invoked, const std::vector<std::size_t>& core, const Around& kept) {
  std::set<std::string> keys;
  std::map<std::size_t, std::size_t> last_of_session;
  for (const std::size_t place : core) {
    for (std::string& key : keys_of_call(invoked[place].call)) keys.insert(std::move(key));
    last_of_session[invoked[place].call.session] = place;
  }
  const auto on_its_keys = [&](const Call& call) {
    const std::vector<std::string> own = keys_of_call(call);
    return keys.empty() || own.empty() || std::ranges::any_of(own, [&](const std::string& key) { return keys.contains(key); });
  };
  const std::vector<bool> turning = turning_calls(invoked);
  Plan plan;
  std::size_t changes = 0, calls = 0;
  for (std::size_t i = invoked.size(); i-- > 0;) {
    const Call& call = invoked[i].call;
    bool keeps = std::ranges::binary_search(core, i);
    if (!keeps && invoked[i].place) {
      const bool near = on_its_keys(call), changing = near && call.operation != Operation::read;
      const bool own = last_of_session.contains(call.session) && i < last_of_session[call.session];
      keeps = (changing && changes < kept.changes) || (near && calls < kept.calls) || (own && near && kept.own_calls) ||
              (own && turning[i] && kept.turning);
      if (i < core.back()) changes += changing ? 1 : 0, calls += near ? 1 : 0;
    }
    if (keeps) plan.push_back(pinned(invoked[i]));
  }
  std::ranges::reverse(plan);
  return plan;
}

std::vector<Time> moments_of(const Scenario& scenario) {
  std::vector<Time> moments{0, scenario.duration};
  for (const Call& call : *scenario.plan) moments.push_back(call.at);
  for (const Fault& fault : *scenario.schedule) moments.insert(moments.end(), {fault.at, fault.until});
  sort_and_unique(moments);
  return moments;
}

Scenario with_shorter_gaps(Scenario scenario, Time gap_max, Time from, Time to) {
  const std::vector<Time> before = moments_of(scenario);
  std::vector<Time> after{0};
  for (std::size_t i = 0; i + 1 < before.size(); ++i) {
    const Time gap = before[i + 1] - before[i];
    after.push_back(after.back() + (before[i] >= from && before[i] <= to ? std::min(gap, gap_max) : gap));
  }
  const auto move = [&](Time& time) { time = after[static_cast<std::size_t>(std::ranges::lower_bound(before, time) - before.begin())]; };
  move(scenario.duration);
  for (Call& call : *scenario.plan) move(call.at);
  for (Fault& fault : *scenario.schedule) move(fault.at), move(fault.until);
  return scenario;
}

Scenario shifted_from(Scenario scenario, Time from, Time shift) {
  const Time to = std::max<Time>(1, from + shift);
  const auto move = [&](Time& time) { time = time >= from ? time - from + to : std::min(time, to); };
  move(scenario.duration);
  for (Call& call : *scenario.plan) move(call.at);
  for (Fault& fault : *scenario.schedule) {
    move(fault.at);
    move(fault.until);
  }
  std::erase_if(*scenario.schedule, [](const Fault& fault) { return fault.until <= fault.at; });
  return scenario;
}

Scenario without_idle_sessions(Scenario scenario) {
  if (!has_requests(scenario)) scenario.workload.sessions = renumber(*scenario.plan, &Call::session, scenario.workload.sessions);
  return scenario;
}

Scenario with_fewer_keys(Scenario scenario, std::size_t keys_max) {
  if (!has_requests(scenario)) scenario.workload.keys = renumber(*scenario.plan, &Call::key, keys_max);
  return scenario;
}

Scenario on_fewer_nodes(Scenario scenario, std::size_t nodes, std::size_t group) {
  const Cluster::Group whole = scenario.cluster().groups()[group];
  const NodeSet kept = NodeSet::first(scenario.nodes).without(whole.nodes().without(NodeSet::first(whole.first + nodes)));
  const auto moved = [&](Node node) { return node_at(kept.intersected(NodeSet::first(index(node))).size()); };
  const auto all_moved = [&](NodeSet before) {
    NodeSet after;
    for (const Node node : before.intersected(kept)) after.insert(moved(node));
    return after;
  };
  std::erase_if(*scenario.schedule, [&](const Fault& fault) {
    const bool needs_side = !fault.side.empty() && fault.kind != Fault::Kind::round && fault.cut != Cut::ring;
    return (needs_side && all_moved(fault.side).empty()) || (!fault.other_side.empty() && all_moved(fault.other_side).empty()) ||
           std::ranges::any_of(fault.nodes, [&](Node node) { return !kept.contains(node); });
  });
  for (Fault& fault : *scenario.schedule) {
    fault.side = all_moved(fault.side);
    fault.other_side = all_moved(fault.other_side);
    fault.lost_to = all_moved(fault.lost_to);
    std::ranges::transform(fault.nodes, fault.nodes.begin(), moved);
  }
  for (Call& call : scenario.plan ? std::span(*scenario.plan) : std::span<Call>()) {
    if (call.node) *call.node %= kept.size();
  }
  scenario.nodes = kept.size();
  if (!scenario.roles.empty()) scenario.roles[group].nodes = nodes;
  return scenario;
}

std::span<const ChanceFault> chance_faults() {
  static const std::vector<ChanceFault> kAll = listed_chance_faults();
  return kAll;
}

std::vector<std::string> message_rates(const Scenario& scenario) {
  const Faults& faults = scenario.faults;
  std::vector<std::string> kinds;
  if (faults.loss > 0) kinds.emplace_back(name_of(Fault::Kind::loss));
  if (faults.duplication > 0 || faults.old_duplicates != 0) kinds.emplace_back(name_of(Fault::Kind::duplication));
  if (faults.reordering > 0) kinds.emplace_back(name_of(Fault::Kind::reordering));
  return kinds;
}

Scenario with_message_faults(Scenario scenario, const std::vector<Fault>& listed) {
  Faults& faults = scenario.faults;
  faults.loss = faults.duplication = faults.reordering = 0;
  faults.old_duplicates = 0;
  std::vector<Fault>& schedule = *scenario.schedule;
  std::erase_if(schedule, std::mem_fn(&Fault::is_message_fault));
  schedule.insert(schedule.end(), listed.begin(), listed.end());
  std::ranges::stable_sort(schedule, {}, &Fault::at);
  return scenario;
}

std::vector<Calmer> calmer_forms(const Scenario& scenario) {
  std::vector<Calmer> all;
  for (const ChanceFault& fault : chance_faults()) {
    all.push_back({std::string(fault.name), scenario});
    fault.calm(all.back().scenario);
    if (all.back().scenario == scenario) all.pop_back();
  }
  for (const auto& [name, value] : scenario.choices.value_or(Choices())) {
    all.push_back({"{" + name + "} = " + value, scenario});
    all.back().scenario.choices->erase(name);
  }
  return all;
}

std::vector<std::string> kinds_of_faults() {
  std::vector<std::string> kinds{std::string(kPowerFailure)};
  for (const FaultType& type : fault_table()) {
    if (type.kind != Fault::Kind::command) kinds.emplace_back(type.name);
  }
  for (const ChanceFault& fault : chance_faults()) kinds.emplace_back(fault.kind);
  sort_and_unique(kinds);
  return kinds;
}

Scenario without_faults(Scenario scenario, std::string_view kind) {
  const auto is_meant = [&](const Fault& fault) { return name_of(fault) == kind || family_of(fault) == kind; };
  for (Fault& fault : *scenario.schedule) {
    if (fault.moves_version() && is_meant(fault)) fault.kind = Fault::Kind::restart;  // which may be all that the failure needs
  }
  std::erase_if(*scenario.schedule, is_meant);
  for (const ChanceFault& fault : chance_faults()) {
    if (fault.kind == kind) fault.calm(scenario);
  }
  if (kind != kPowerFailure || scenario.faults.forgets == 0) return scenario;
  for (Fault& fault : *scenario.schedule) {
    if (fault.kind != Fault::Kind::crash) continue;
    fault.kill = true;
    fault.torn = false;
    fault.lost_to = {};
  }
  return scenario;
}

Scenario without_parts_of_rounds(Scenario scenario) {
  std::erase_if(*scenario.schedule,
                [](const Fault& fault) { return fault.kind == Fault::Kind::round || std::ranges::contains(kPartsOfRounds, fault.kind); });
  return scenario;
}

std::optional<Scenario> with_one_outage(Scenario scenario, Node node, Time failed_at) {
  std::vector<Fault>& schedule = *scenario.schedule;
  Time back_at = 0;
  for (const Fault& fault : schedule) {
    const bool is_outage = fault.kind == Fault::Kind::round || fault.kind == Fault::Kind::pause || fault.takes_node_down();
    const bool keeps_away = is_outage && std::ranges::contains(nodes_hit(fault, scenario.nodes), node);
    if (keeps_away && fault.until <= failed_at) back_at = std::max(back_at, fault.until);
  }
  if (back_at == 0) return std::nullopt;
  const auto crash = std::ranges::find(schedule, Fault::Kind::crash, &Fault::kind);
  Fault outage{.kind = Fault::Kind::round, .side = NodeSet::first(scenario.nodes).without(node)};
  if (crash != schedule.end()) outage = {.kind = Fault::Kind::crash, .nodes = {node}, .kill = crash->kill};
  outage.at = back_at / 2;
  outage.until = back_at;
  schedule = {outage};
  return scenario;
}

std::size_t fingerprint_of(const Scenario& scenario) {
  std::string bytes = text_of(scenario.faults);
  const auto add = [&bytes](const auto&... parts) { (bytes.append(reinterpret_cast<const char*>(&parts), sizeof parts), ...); };
  add(scenario.duration, scenario.workload.sessions, scenario.workload.keys, scenario.workload.final_reads, scenario.plan->size(),
      scenario.nodes, scenario.rejoin, scenario.majority_serves, scenario.settle);
  for (const Role& role : scenario.roles) add(role.nodes);
  for (const auto& [name, value] : scenario.choices.value_or(Choices())) bytes += name + "=" + value + "\n";
  for (const Call& call : *scenario.plan) {
    add(call.session, call.operation, call.key, call.value, call.think, call.at, call.node.value_or(SIZE_MAX));
    if (!call.request.is_null()) bytes += call.request.to_json();
  }
  for (const Fault& fault : *scenario.schedule) {
    Fault::fields(fault, [&](const char*, const auto& member) {
      if constexpr (requires { member.data(); }) {
        add(member.size());
        for (const auto& item : member) add(item);
      } else {
        add(member);
      }
    });
  }
  return std::hash<std::string>()(bytes);
}

}  // namespace clio::run
