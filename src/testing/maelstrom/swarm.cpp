// Tested by tests/testing/maelstrom/swarm_test.cpp.
#include "src/testing/maelstrom/swarm.hpp"

#include <algorithm>
#include <cmath>

#include "src/simulator/faults/network.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_scale.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/swarm/episodes.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/run.hpp"

namespace clio::maelstrom {
namespace {

Micros scale_of(const Test& test) { return test.swarm->scale != 0 ? test.swarm->scale : run::kUsualScale; }

/// Lists the links that a partition cuts.
void list_blocked_links(Fault& fault, std::size_t nodes) {
  if (fault.kind != Fault::Kind::partition) return;
  for (std::size_t from = 0; from < nodes; ++from) {
    for (std::size_t to = 0; to < nodes; ++to) {
      if (run::cuts(fault, nodes, run::node_at(from), run::node_at(to), fault.at))
        fault.blocked.emplace_back(run::node_at(from), run::node_at(to));
    }
  }
  fault = {.kind = fault.kind, .at = fault.at, .until = fault.until, .blocked = std::move(fault.blocked)};
}

bool alternates_with_episodes(const Test& test) {
  if (!test.swarm || !test.swarm->permits_episodes() || test.swarm->episodes == run::Swarm::Episodes::none) return false;
  const auto allows_two = [&](std::string_view option, std::size_t value) { return value > 1 || !test.given.contains(option); };
  if (!allows_two("--concurrency", test.concurrency) || !allows_two("--key-count", test.key_count)) return false;
  return test.nodes.size() > 1 && claims_dependencies(test);
}

run::Episodes episodes_of(const Test& test) {
  constexpr std::size_t kOperations = 400;
  Scenario settings{.seed = test.seed, .nodes = test.nodes.size(), .duration = test.time_limit};
  settings.workload = {.sessions = test.concurrency, .operations = kOperations, .keys = test.key_count};
  run::EpisodeOdds& odds = settings.faults.episodes.emplace();
  run::Random random = run::Random(test.seed).fork(run::kProfile).fork(run::hash_of("episodes"));
  // Some nodes forward a write at once, and others gossip once a second. So the step differs from seed to seed.
  const Micros longest_step = test.given.contains("--time-limit") ? std::min(kSecond, test.time_limit / 100) : kSecond;
  odds.step = random.across(10 * kMillisecond, longest_step) + 4 * test.latency;
  if (random.chance(0.8) && test.swarm->allows("crash")) odds.restart = std::max(scale_of(test), 2 * odds.step);
  if (random.chance(0.8) && test.swarm->allows("clock") && test.runtime == RuntimeKind::sim) odds.clock_jump = 2 * kSecond;
  odds.holds = run::EpisodeOdds::Holds::queue;
  odds.moves = clients_of(test) == Clients::moving;
  return run::draw_episodes(settings);
}

Call call_for_nodes(const Call& call) {
  const auto key = static_cast<std::int64_t>(call.key);
  Invocation invocation{.worker = call.session, .f = "read", .value = Value::Array{key, nullptr}, .node = call.node};
  if (call.operation == run::Operation::write) {
    invocation.f = "write";
    invocation.value = Value::Array{key, call.value};
  }
  return call_of(call.at, std::move(invocation));
}

Fault fault_for_nodes(const Fault& fault) {
  if (fault.kind != Fault::Kind::hold) return fault;
  Fault hold{.kind = fault.kind, .at = fault.at, .until = fault.until, .overtaken = fault.overtaken};
  for (const run::Node receiver : fault.side) hold.blocked.emplace_back(fault.node(), receiver);
  return hold;
}

}  // namespace

bool has_episodes(const Test& test) { return test.seed % 2 == 1 && alternates_with_episodes(test); }

Test with_episodes(Test test) {
  if (test.scenario || !has_episodes(test)) return test;
  const run::Episodes episodes = episodes_of(test);
  Scenario scenario = test.as_scenario();
  scenario.plan.emplace();
  scenario.schedule.emplace();
  for (const Call& call : episodes.plan) {
    if (call.at < scenario.duration) scenario.plan->push_back(call_for_nodes(call));
  }
  for (const Fault& fault : episodes.schedule) scenario.schedule->push_back(fault_for_nodes(fault));
  test.scenario = std::move(scenario);
  return test;
}

Result<run::Swarm, std::string> swarm_of_nodes(std::string_view list) {
  const std::vector<std::string> items = split_at_commas(faults_in_microseconds(list));
  for (const std::string& item : items) {
    if (item.contains('=') && !item.starts_with("scale="))
      return Unexpected("found \"" + item + "\"; in a Maelstrom test, swarm accepts only the parameter scale");
  }
  std::vector<run::Swarm::Kind> kinds;
  for (const run::FaultType& type : run::fault_table()) {
    if (type.in_nodes) kinds.push_back({std::string(type.name), std::string(*type.in_nodes)});
  }
  const auto in_its_words = [](std::string text) {
    for (std::size_t at = 0; (at = text.find("crash", at)) != std::string::npos;) text.replace(at, 5, "kill");
    return text;
  };
  Result<run::Swarm, std::string> swarm = run::swarm_named(joined(items, ","), kinds);
  if (!swarm) return Unexpected(in_its_words(swarm.error()));
  swarm->list = in_its_words(swarm->list);
  return swarm;
}

Scenario profile_of(const Test& test) {
  Scenario profile{.seed = test.seed, .nodes = test.nodes.size()};
  if (!test.swarm) return profile;
  if (alternates_with_episodes(test)) profile.seed = test.seed / 2;  // the even seeds must still cover every kind of profile
  profile.faults.swarm = test.swarm;
  profile.faults.swarm->scale = scale_of(test);
  run::draw_profile(profile, {});
  if (test.runtime != RuntimeKind::sim) profile.faults.clock_every = 0;
  // Maelstrom calls a run invalid in which some kind of operation never succeeds. So the last third is calm.
  profile.duration = test.time_limit / 3 * 2;
  if (test.scenario) profile.schedule = test.scenario->schedule;
  return profile;
}

Test with_seed(Test test, std::uint64_t seed) {
  test.seed = seed;
  if (!test.swarm) return test;
  run::Random random = run::Random(seed).fork(run::kProfile).fork(run::hash_of("maelstrom"));
  const auto draw = [&]<class Value>(std::string_view option, Value& setting, auto value) {
    if (!test.given.contains(option)) setting = static_cast<Value>(value);
  };
  if (has_episodes(test)) {
    constexpr Micros kEpisodesMax = 300 * kSecond;
    draw("--concurrency", test.concurrency, test.nodes.size());
    draw("--key-count", test.key_count, 5);
    draw("--latency", test.latency, 0);
    draw("--latency-dist", test.latency_distribution, LatencyDistribution::constant);
    draw("--time-limit", test.time_limit, kEpisodesMax);
    draw("--time-limit", test.time_limit, std::min(kEpisodesMax, (episodes_of(test).duration / kSecond + 1) * kSecond));
    return test;
  }
  const Micros scale = scale_of(test);
  draw("--concurrency", test.concurrency, test.nodes.size() * (has_groups_of_clients(test) ? 2 : 1) * (1 + random.below(2)));
  // A worker waits up to 5 s for a node that is away.
  draw("--time-limit", test.time_limit, (random.across(12 * scale, 36 * scale) / kSecond + 24) * kSecond);
  draw("--rate", test.rate, std::ceil(static_cast<double>(random.across(400, 1200) * kSecond) / static_cast<double>(test.time_limit)));
  draw("--key-count", test.key_count, random.across(1, 16));
  draw("--max-txn-length", test.max_txn_length, 2 + random.below(5));
  draw("--max-writes-per-key", test.max_writes_per_key, random.across(8, 64));
  draw("--topology", test.topology, random.below(std::size(kTopologyNames)));
  draw("--latency-dist", test.latency_distribution, random.below(std::size(kLatencyDistributionNames)));
  draw("--latency", test.latency, profile_of(test).faults.lag / kMillisecond * kMillisecond);
  return test;
}

std::vector<Fault> schedule_of(const Scenario& profile) {
  std::vector<Fault> schedule;
  for (const auto& [kind, ratio] :
       {std::pair{Fault::Kind::loss, profile.faults.loss}, {Fault::Kind::duplication, profile.faults.duplication}}) {
    if (ratio > 0) schedule.push_back({.kind = kind, .until = profile.duration, .ratio = ratio});
  }
  for (Fault& fault : draw_schedule(profile.faults, profile.nodes, profile.nodes, false, profile.duration,
                                    run::Random(profile.seed).fork(run::kSchedule))) {
    list_blocked_links(fault, profile.nodes);
    schedule.push_back(std::move(fault));
  }
  return schedule;
}

Micros time_scale_of(Test test) {
  test.swarm.reset();
  test.scenario.reset();
  const Test usual;
  test.seed = usual.seed;
  test.concurrency = 2 * test.nodes.size();
  test.key_count = usual.key_count, test.max_txn_length = usual.max_txn_length, test.max_writes_per_key = usual.max_writes_per_key;
  test.topology = usual.topology, test.latency_distribution = usual.latency_distribution;
  if (!test.given.contains("--latency")) test.latency = 0;
  // Many nodes keep nothing on disk, so they are paused and not killed.
  const auto make = [&](const run::Outages& outages) -> run::OutageCalls {
    test.faults = outages.schedule;
    test.time_limit = outages.duration;
    test.rate = 2.0 * kSecond / static_cast<double>(outages.between_calls);  // half of the calls are reads
    Result<Run, std::string> made = run_test(test);
    return {made && made->abandoned.empty() ? std::move(made->invoked) : std::vector<run::Invoked>()};
  };
  const run::Roles no_roles;
  return run::measure_failover({test.nodes.size(), no_roles}, Fault::Kind::pause, /*repeats=*/true, make).scale;
}

}  // namespace clio::maelstrom
