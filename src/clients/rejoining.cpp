// Two disjoint minorities make every node needed once. A run without faults tries every turn, because it shows what the calm cluster
// survives whoever leads. The other turns also tell which node is missing: it is in each minority without which updates go on.
//
// Tested by tests/gate/rejoining_test.cpp.
#include "src/clients/rejoining.hpp"

#include <algorithm>
#include <optional>

#include "checker/support/listed.hpp"

namespace clio {
namespace {

/// The largest minority of each role. Each turn takes the next nodes.
run::NodeSet minority_of_turn(const run::Cluster& cluster, std::size_t turn) {
  run::NodeSet minority;
  for (const run::Cluster::Group& group : cluster.groups()) {
    for (std::size_t i = 0; group.takes_faults() && i < group.minority(); ++i) minority.insert(group.node(turn * group.minority() + i));
  }
  return minority;
}

std::string names_of(run::NodeSet nodes, const run::Roles& roles, const char* word) {
  std::vector<std::string> names;
  for (const run::Node node : nodes) names.push_back(node_name(node, roles));
  return listed(names, word);
}

/// Waits so long, or until `done` holds.
bool waits(const RecoveredRun& run, run::Time length, const std::function<bool()>& done) {
  bool is_over = false;
  Alarm alarm(run.runtime);
  alarm.after(length, [&is_over] { is_over = true; });
  return run.waits_for([&] { return is_over || done(); });
}

/// Whether an update succeeds without these nodes, after all have run for `rest`. Nothing if the run cannot go on.
std::optional<bool> serves_without(const RecoveredRun& run, run::NodeSet minority, run::Time rest) {
  if (!waits(run, rest, [] { return false; })) return std::nullopt;
  run.pause(minority);
  run.writes.ask_anew();
  const bool goes_on = waits(run, run.config.liveness, [&] { return run.writes.succeeded(); });
  const bool served = run.writes.succeeded();
  run.pause({});
  return goes_on ? std::optional(served) : std::nullopt;
}

/// Who is to blame, now that updates have stopped in this turn.
std::string culprit_text(const RecoveredRun& run, std::size_t failed, std::size_t turns) {
  const run::Cluster cluster = run.config.cluster();
  const run::NodeSet away = minority_of_turn(cluster, failed);
  run::NodeSet suspects = cluster.targets().without(away);
  bool some_served = false;
  for (std::size_t turn = failed + 1; turn < failed + turns; ++turn) {
    const run::NodeSet minority = minority_of_turn(cluster, turn);
    if (serves_without(run, minority, run.config.settle) != true) continue;
    some_served = true;
    suspects = suspects.intersected(minority);
  }
  if (!some_served || suspects.empty()) return "the other nodes cannot do without " + names_of(away, run.config.roles, "and");
  return names_of(suspects, run.config.roles, "or") + " has not come back";
}

}  // namespace

void need_each_node(const RecoveredRun& run, ClientRunResult& result) {
  const run::Scenario& config = run.config;
  const run::Cluster cluster = config.cluster();
  if (minority_of_turn(cluster, 0).empty()) return;
  const std::size_t turns = std::ranges::max(cluster.groups(), {}, &run::Cluster::Group::size).size;
  const bool is_calm = config.schedule && config.schedule->empty();
  for (std::size_t turn = 0; turn < (is_calm ? turns : 2); ++turn) {
    const run::NodeSet minority = minority_of_turn(cluster, turn);
    std::optional<bool> served = serves_without(run, minority, turn == 0 ? 0 : config.settle);
    // A node may only have been slow to catch up.
    if (served == false && !is_calm) served = serves_without(run, minority, config.liveness / 2);
    if (!served) return;
    if (*served) continue;
    const std::string fact = "no update succeeded for " + milliseconds_text(config.liveness) + " while only " +
                             names_of(minority, config.roles, "and") + (minority.size() == 1 ? " was" : " were") + " paused";
    result.unavailable = is_calm ? fact : culprit_text(run, turn, turns) + ": " + fact;
    result.lacks_node = true;
    break;
  }
  result.coverage.rejoined = {1, result.lacks_node ? 0U : 1U};
}

}  // namespace clio
