// Tested by tests/search/swarm_test.cpp.
#include "src/subjects/worlds.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/record/run_options.hpp"
#include "src/run/same_past.hpp"
#include "src/run/time_scale.hpp"
#include "src/search/survey.hpp"
#include "src/store/run/settling.hpp"

namespace clio::run {

Worlds::Worlds(store::RunConfig config, GivenSettings given)
    : config_(std::move(config)), given_(std::move(given)), scale_(config_.faults.swarm ? kUsualScale : 0) {
  if (config_.faults.swarm && config_.faults.swarm->scale != 0) scale_ = config_.faults.swarm->scale;
  const bool has_cas = config_.protocol != nullptr ? config_.protocol->cas : config_.workload.transaction_max == 1;
  if (!has_cas) given_.fixed.insert("cas-ratio");
}

store::RunConfig Worlds::of_seed(std::uint64_t seed) const {
  store::RunConfig config = config_;
  config.seed = seed;
  if (const std::uint64_t after_start = seed == 0 ? 0 : (seed - 1) % given_.seeds_per_start; after_start != 0)
    config.start_seed = seed - after_start;
  const auto stream = [&](std::string_view setting) {
    const bool of_start = std::find(std::begin(kSettingsOfStart), std::end(kSettingsOfStart), setting) != std::end(kSettingsOfStart);
    return Random(of_start ? config.seed_of_start() : seed).fork(kChoices).fork(hash_of(setting));
  };
  for (const auto& [name, values] : given_.lists) CLIO_ASSERT(!setting_named(name)->set(config, stream(name).one_of(values)));
  if (given_.fills_duration) config.workload.operations = operations_for_duration(config);
  if (!config.faults.swarm) return config;
  config.faults.swarm->scale = scale_;
  if (config.protocol == nullptr) return draw_world(config, given_.fixed), config;
  constexpr std::int64_t kOperationsMax = 2000;  // they cost far less than those of servers
  draw_world(config, given_.fixed, kOperationsMax);
  if (!given_.fixed.contains("snapshot-every"))
    config.options.snapshot_every = static_cast<std::size_t>(stream("snapshot-every").across(2, 200));
  config.settle = std::max(config.settle, store::settling_time(config));
  return config;
}

store::RunConfig Worlds::of(const Scenario& scenario) const {
  store::RunConfig config = of_seed(scenario.seed);
  static_cast<Scenario&>(config) = scenario;
  return config;
}

std::vector<std::size_t> Worlds::cluster_sizes() const {
  std::vector<std::size_t> sizes{config_.nodes};
  for (const auto& [name, values] : given_.lists) {
    for (std::size_t i = 0; name == "nodes" && i < values.size(); ++i) sizes.push_back(std::stoul(values[i]));
  }
  sort_and_unique(sizes);
  return sizes;
}

void Worlds::survey(const Subject& subject, const Site& site, bool real_time) const {
  if (!config_.faults.swarm) return;
  std::call_once(surveyed_, [&] {
    Scenario calm = static_cast<const Scenario&>(config_);
    calm.seed = 1;
    calm.majority_serves = false;
    calm.faults = {.forgets = config_.protocol == nullptr && !real_time ? 1U : 0U};
    // The peers of a node that loses power, or stands still, must wait for their timeouts.
    const Fault::Kind stop = real_time ? Fault::Kind::pause : Fault::Kind::crash;
    if (config_.faults.swarm->scale == 0) scale_ = time_scale_of(subject, site, calm, stop);
    if (config_.protocol != nullptr || given_.fixed.contains("cas-ratio")) return;
    calm.workload.object.clear();
    const auto has_registers = [](const std::string& object) { return object.empty() || object == "register"; };
    const auto lists_registers = [&](const auto& list) {
      return list.first == "object" && std::ranges::any_of(list.second, has_registers);
    };
    const bool registers = has_registers(config_.workload.object) || std::ranges::any_of(given_.lists, lists_registers);
    if (!registers || !takes_cas(subject, site, calm)) given_.fixed.insert("cas-ratio");
  });
}

}  // namespace clio::run
