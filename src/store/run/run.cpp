#include "src/simulator/swarm/episodes.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

std::size_t node_count(const RunConfig& config) { return config.nodes + (config.protocol->managed ? 1 : 0); }

RunResult prepared(const RunConfig& config) {
  RunResult run;
  if (!config.calls_on_demand()) run.plan = run::plan_of(config, run::kPlan);
  if (config.schedule) {
    run.schedule = *config.schedule;
  } else if (config.faults.episodes) {
    run.schedule = run::draw_episodes(config).schedule;
  } else {
    run.schedule = draw_schedule(config.faults, config.nodes, node_count(config), config.protocol->managed, config.duration,
                                 Random(config.seed).fork(run::kSchedule));
  }
  return run;
}

run::Roles RunConfig::naming() const {
  if (!protocol->managed) return {};
  run::Role all{.name = "node", .nodes = nodes + 1};
  for (const Node node : NodeSet::first(nodes)) all.node_names.push_back(node_name(node));
  all.node_names.emplace_back("manager");
  return {all};
}

}  // namespace clio::store
