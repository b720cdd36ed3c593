// Two disjoint minorities make every node needed once. The followers are paused first, because an election cures a node that is deaf
// only to the present leader. A run without faults tries every turn, because it shows what the calm cluster survives whoever leads. The
// other turns also tell which node is missing: it is in each minority without which updates go on.
//
// Tested by tests/testing/gate/rejoining_test.cpp.
#include "src/simulator/clients/rejoining.hpp"

#include <algorithm>
#include <optional>

#include "checker/support/listed.hpp"

namespace clio {
namespace {

struct PausedMinority {
  run::NodeSet nodes;
  bool has_leader = false;
};

/// The largest minority of each role. The first turn takes the nodes after the leader, and each further turn the next ones.
std::vector<PausedMinority> minorities_in_turn(const RecoveredRun& run) {
  const run::Cluster cluster = run.config.cluster();
  std::vector<PausedMinority> turns(std::ranges::max(cluster.groups(), {}, &run::Cluster::Group::size).size);
  for (const run::Cluster::Group& group : cluster.groups()) {
    if (!group.takes_faults() || group.minority() == 0) continue;
    const run::Node leader = run.leader_of(group.nodes());
    std::size_t next = index(leader) - group.first;
    for (PausedMinority& turn : turns) {
      for (std::size_t i = 0; i < group.minority(); ++i) turn.nodes.insert(group.node(++next));
      turn.has_leader = turn.has_leader || turn.nodes.contains(leader);
    }
  }
  return turns;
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
  const bool goes_on = waits(run, run.config.time_to_recover(), [&] { return run.writes.succeeded(); });
  const bool served = run.writes.succeeded();
  run.pause({});
  return goes_on ? std::optional(served) : std::nullopt;
}

/// Who is to blame, now that updates have stopped in this turn.
std::string culprit_text(const RecoveredRun& run, std::size_t failed, const std::vector<PausedMinority>& turns) {
  const run::NodeSet away = turns[failed].nodes;
  run::NodeSet suspects = run.config.cluster().targets().without(away);
  bool some_served = false;
  for (std::size_t turn = 0; turn < turns.size() && (turn < failed || suspects.size() > 1); ++turn) {
    if (turn == failed || turns[turn].has_leader) continue;
    if (turn > failed && serves_without(run, turns[turn].nodes, run.config.settle) != true) continue;
    some_served = true;
    suspects = suspects.intersected(turns[turn].nodes);
  }
  if (!some_served || suspects.empty()) return "the other nodes cannot accept updates without " + names_of(away, run.config.roles, "and");
  return names_of(suspects, run.config.roles, "or") + " has not rejoined the cluster";
}

}  // namespace

void need_each_node(const RecoveredRun& run, ClientRunResult& result) {
  const run::Scenario& config = run.config;
  const std::vector<PausedMinority> turns = minorities_in_turn(run);
  if (turns.front().nodes.empty()) return;
  const bool is_calm = config.schedule && config.schedule->empty();
  for (std::size_t turn = 0; turn < turns.size() && (is_calm || turn == 0 || !turns[turn - 1].has_leader); ++turn) {
    const run::NodeSet minority = turns[turn].nodes;
    std::optional<bool> served = serves_without(run, minority, turn == 0 ? 0 : config.settle);
    // A node may only have been slow to catch up.
    if (served == false && !is_calm) served = serves_without(run, minority, config.liveness / 2);
    if (!served) return;
    if (*served) continue;
    const std::string fact = "no update succeeded for " + milliseconds_text(config.time_to_recover()) + " while only " +
                             names_of(minority, config.roles, "and") + (minority.size() == 1 ? " was" : " were") + " paused";
    result.unavailable = is_calm ? fact : culprit_text(run, turn, turns) + ": " + fact;
    result.lacks_node = true;
    break;
  }
  result.coverage.rejoined = {1, result.lacks_node ? 0U : 1U};
}

}  // namespace clio
