// Tested by tests/search/swarm_test.cpp.
#include "src/subjects/worlds.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/run/same_past.hpp"
#include "src/run/time_scale.hpp"
#include "src/search/survey.hpp"
#include "src/store/run/settling.hpp"

namespace clio::run {

Worlds::Worlds(TestDescription test) : test_(std::move(test)), fixed_(test_.given.fixed), scale_(0) {
  if (const std::optional<Swarm>& swarm = test_.scenario.faults.swarm) scale_ = swarm->scale != 0 ? swarm->scale : kUsualScale;
  const bool has_cas = test_.is(kProtocol) ? test_.of_store().protocol->cas : test_.scenario.workload.transaction_max == 1;
  if (test_.scenario.faults.swarm) slowest_ = test_.scenario.faults.swarm->slowest;
  if (!has_cas) fixed_.insert("cas-ratio");
}

TestDescription Worlds::of_seed(std::uint64_t seed) const {
  TestDescription test = test_;
  Scenario& config = test.scenario;
  config.seed = seed;
  if (const std::uint64_t after_start = seed == 0 ? 0 : (seed - 1) % seeds_per_start(); after_start != 0)
    config.start_seed = seed - after_start;
  const auto stream = [&](std::string_view setting) {
    const bool of_start = std::find(std::begin(kSettingsOfStart), std::end(kSettingsOfStart), setting) != std::end(kSettingsOfStart);
    return Random(of_start ? config.seed_of_start() : seed).fork(kChoices).fork(hash_of(setting));
  };
  for (const auto& [name, values] : test_.given.lists) CLIO_ASSERT(!setting_named(name)->set(config, stream(name).one_of(values)));
  for (std::size_t i = 0; i < test_.role_counts.size(); ++i) {
    config.roles[i].nodes = stream("nodes").fork(hash_of(config.roles[i].name)).one_of(test_.role_counts[i]);
    config.nodes = nodes_in(config.roles);
  }
  if (test_.given.fills_duration) config.workload.operations = operations_for_duration(config);
  if (!config.faults.swarm) return test;
  config.faults.swarm->scale = scale_;
  config.faults.swarm->slowest = slowest_;
  auto* const protocol = std::get_if<store::Setup>(&test.what);
  if (protocol == nullptr) {
    constexpr double kShareFromBoot = 0.2;
    Workload& workload = config.workload;
    // The objects take turns, so that the second start already has registers. A replay names its object, and needs no survey.
    const bool is_turn_of_lists = (seed - 1) / seeds_per_start() % 4 != 1;
    if (workload.object.empty() && workload.transaction_max == 1) workload.object = draws_lists_ && is_turn_of_lists ? "list" : "register";
    const bool needs_opening = !test.simulated() || (workload.has_registers() && !starts_empty_);
    if (!fixed_.contains("opening-reads")) workload.opening_reads = needs_opening || !stream("opening-reads").chance(kShareFromBoot);
    draw_world(config, fixed_);
    return test;
  }
  constexpr std::int64_t kOperationsMax = 2000;  // they cost far less than those of servers
  draw_world(config, fixed_, kOperationsMax);
  if (!fixed_.contains("snapshot-every"))
    protocol->options.snapshot_every = static_cast<std::size_t>(stream("snapshot-every").across(2, 200));
  config.settle = std::max(config.settle, store::settling_time(test.of_store()));
  return test;
}

TestDescription Worlds::of(const Scenario& scenario) const {
  TestDescription test = of_seed(scenario.seed);
  test.scenario = scenario;
  return test;
}

std::optional<std::string> Worlds::objection(const Spelling& spelling) const {
  constexpr std::uint64_t kSeedsTried = 200;
  const auto promise = [](const TestDescription& test) { return store::promise_of(test.of_store()).keeps; };
  const TestDescription first = of_seed(test_.scenario.seed);
  std::optional<std::string> found = objection_to(first, spelling);
  for (std::uint64_t seed = 1; !found && (!test_.given.lists.empty() || !test_.role_counts.empty()) && seed <= kSeedsTried; ++seed) {
    const TestDescription test = of_seed(seed);
    found = objection_to(test, spelling);
    if (!found && test.is(kProtocol) && promise(test) != promise(first))
      found = "the protocol's promise depends on a value of a list; give each a subject of its own";
  }
  return found;
}

std::vector<std::vector<std::size_t>> Worlds::cluster_sizes() const {
  std::vector<std::vector<std::size_t>> all = test_.role_counts;
  if (all.empty()) all.push_back({test_.scenario.nodes});
  for (const auto& [name, values] : test_.given.lists) {
    for (std::size_t i = 0; name == "nodes" && i < values.size(); ++i) all.front().push_back(std::stoul(values[i]));
  }
  for (std::vector<std::size_t>& sizes : all) sort_and_unique(sizes);
  return all;
}

std::vector<Warning> Worlds::remarks() const {
  if (!lacks_appends_) return {};
  return {{"no-lists",
           "the client did not append to a list and read it back, so the swarm draws only registers, which hide most lost writes. "
           "Teach it to (docs/clients.md), or set the object to register"}};
}

void Worlds::survey(const Subject& subject, const Site& site, bool real_time) const {
  if (!test_.scenario.faults.swarm) return;
  std::call_once(surveyed_, [&] {
    Scenario calm = test_.scenario;
    calm.seed = 1;
    calm.majority_serves = false;
    calm.workload.opening_reads = true;
    calm.faults = {.forgets = !test_.is(kProtocol) && !real_time ? 1U : 0U};
    // The peers of a node that loses power, or stands still, must wait for their timeouts.
    const Fault::Kind stop = real_time ? Fault::Kind::pause : Fault::Kind::crash;
    if (test_.scenario.faults.swarm->scale == 0) scale_ = time_scale_of(subject, site, calm, stop);
    if (!test_.is(kProtocol)) survey_servers(subject, site, calm, real_time);
  });
}

void Worlds::survey_servers(const Subject& subject, const Site& site, Scenario calm, bool real_time) const {
  if (slowest_ == 0) slowest_ = real_time ? scale_ / 4 : slowest_sync_of(subject, site, calm, scale_);
  const auto lists = [&](std::string_view setting, std::string_view value) {
    return std::ranges::any_of(test_.given.lists, [&](const auto& list) {
      return list.first == setting && (value.empty() || std::ranges::count(list.second, value) > 0);
    });
  };
  const bool asks_for_cas = calm.workload.cas > 0 || lists("cas-ratio", "");
  if (!fixed_.contains("object") && !asks_for_cas && calm.workload.transaction_max == 1) {
    draws_lists_ = takes_appends(subject, site, calm, scale_);
    lacks_appends_ = !draws_lists_;
  }
  const bool registers = calm.workload.has_registers() || lists("object", "register");
  calm.workload.object.clear();
  if (!fixed_.contains("cas-ratio") && (!registers || !takes_cas(subject, site, calm))) fixed_.insert("cas-ratio");

  // Lists begin at boot without this. The survey must read every register that a run may have.
  if (real_time || draws_lists_ || !registers || fixed_.contains("opening-reads") || lists("keys", "")) return;
  if (!fixed_.contains("keys")) calm.workload.keys = kDrawnKeysMax;
  starts_empty_ = calm.workload.transaction_max == 1 && starts_empty(subject, site, calm);
}

}  // namespace clio::run
