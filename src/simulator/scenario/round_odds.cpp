// The tuning of rounds. Each run draws its own odds, because no single setting suits all bugs: one needs the packets that have waited, and
// another needs them lost.
//
// A probability is uniform in its range, and then cut to [0, 1]. So a range that begins below 0 switches the feature off in some runs,
// and one that ends above 1 makes it certain in some. The bounds are judgements, and their comments give the reasons. After changing one,
// run find_bugs.py in tests/raft and tests/testing/search, which count the runs that planted bugs need.
//
// Tested by tests/testing/search/swarm_test.cpp.
#include "src/simulator/scenario/round_odds.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"

namespace clio::run {
namespace {

/// It draws also if the feature is not allowed, so leaving out one kind of fault changes no other probability.
double probability(Random& random, double from, double to, bool is_allowed = true) {
  const double drawn = std::clamp(random.hundredths_between(from, to), 0.0, 1.0);
  return is_allowed ? drawn : 0;
}

void draw_lengths(RoundOdds& odds, const RoundBounds& bounds, Random& random) {
  odds.time_scale = bounds.time_scale;
  // A sync takes up to four round trips, and the store must still serve. Far faster packets would leave no time to act between them.
  const Time round_trip_max = 1 + bounds.sync_max / 4;
  odds.round_trip = random.across(std::min(std::max(bounds.round_trip_min, bounds.sync_max / 75), round_trip_max), round_trip_max);
  // Figure 8 of the Raft paper needs four leaders in the right order, so a run needs many tries. Far longer runs are hard to shrink.
  odds.rounds = static_cast<std::size_t>(random.across(16, 64));
  // With a gap, a round can end between two packets. Without, they arrive together, which some races inside a node need.
  odds.release_gap = random.chance(0.8) ? odds.round_trip : 0;
  // A new leader must be able to commit its first entry, and a client's. After a few more it has repaired what the last round left.
  odds.commits_per_round = static_cast<double>(random.across(15, 45)) / 10;
}

void draw_sides(RoundOdds& odds, Random& random) {
  // The same side continues a story, but only new sides make logs differ.
  odds.same_side_probability = probability(random, -0.1, 0.4);
  // A returning node meets all others at once. That also repairs every log, so it is rare.
  odds.all_nodes_probability = probability(random, -0.1, 0.2);
  // A minority spreads entries and votes that it must not commit. The round serves no client, so a third of the runs have none.
  odds.minority_probability = probability(random, -0.2, 0.4);
  // Most deep bugs need changes of leader, so every run forces some. Now and then a leader must stay, to finish its work.
  odds.exclude_leader_probability = probability(random, 0.2, 0.9);
  Random own = random.fork(hash_of("other protocols"));
  // In a protocol of two phases, those who accept a value need not be those who have promised. That costs a round for each election.
  odds.new_followers_probability = probability(own, -0.4, 0.5);
  // A manager may let a single replica serve. For a role that needs its majority, such a round is wasted.
  odds.lone_node_probability = probability(own, -0.2, 0.5);
  // The nodes that were left out may then elect a leader that has never heard of the update.
  odds.missed_update_probability = probability(own, 0.4, 1.4);
}

void draw_nodes(RoundOdds& odds, const RoundBounds& bounds, Random& random) {
  // A crash tests the disk. It also ends a deposed leader, which stale reads need, so some runs have none.
  odds.crash_probability = probability(random, -0.2, 0.5, bounds.allows("crash"));
  // A write that nobody has synced is lost only if all its holders crash. That wipes all state in memory, so most runs never do it.
  odds.crash_all_probability = probability(random, -0.5, 0.3);
  odds.can_pause = bounds.allows("pause");
  // A node that runs outside the side times out: a leader steps down, and a follower raises its term. A paused one keeps its beliefs.
  odds.pause_probability = probability(random, 0.5, 1.7, odds.can_pause);
  // The node with the shortest timeout would win most elections. A head start lets any node try, but costs a timeout.
  odds.head_start_probability = probability(random, -0.5, 0.8, odds.can_pause);
}

void draw_links(RoundOdds& odds, const RoundBounds& bounds, Random& random) {
  // Some bugs need an old packet to arrive, and others need it lost. So this covers all from never to always.
  odds.reset_probability = probability(random, -0.3, 1, bounds.allows("reset"));
  // A late link delivers a vote or an answer after the node has moved on. If most links are late, no election ends.
  odds.late_link_probability = probability(random, -0.3, 0.5, bounds.allows("hold"));
  // This matters only to stores with several connections for a pair of nodes, or with datagrams. For others it wastes nothing.
  odds.overtake_probability = probability(random, -0.5, 1, bounds.allows("reordering"));
  // A held handshake makes a store time out and back off, as a real partition does. One that passes lets more packets wait.
  odds.handshakes_pass = random.chance(0.3);
}

void draw_clients(RoundOdds& odds, Random& random) {
  // A leader that is cut off appends entries that never commit. Too many make each later round a long repair.
  odds.burst_probability = probability(random, 0, 0.8);
  // This read shows a stale leader, and disturbs nothing. So a third of the runs always make it.
  odds.read_former_leader_probability = probability(random, 0, 1.5);
  // Load shows what a new leader answers too early. Without load, it replicates only old entries, as in Figure 8.
  odds.load_probability = probability(random, 0, 1);
  // The next fault then meets a write that was just acknowledged. Such a round is long, and leaves no commit half done.
  odds.end_at_update_probability = probability(random, -0.2, 0.3);
  // Logs must grow until snapshots are taken and sent. A long round costs up to eight usual ones.
  odds.long_round_probability = probability(random, -0.05, 0.2);
}

}  // namespace

RoundOdds draw_round_odds(const RoundBounds& bounds, Random& random) {
  RoundOdds odds;
  draw_lengths(odds, bounds, random);
  draw_sides(odds, random);
  draw_nodes(odds, bounds, random);
  draw_links(odds, bounds, random);
  draw_clients(odds, random);
  // Only the tour shows a follower's wrong state. Its elections can also overwrite that state, so some runs have none.
  odds.has_tour = random.chance(0.8) && odds.can_pause;

  CLIO_ASSERT(odds.round_trip > 0 && odds.commits_per_round >= 1);
  CLIO_ASSERT(odds.all_nodes_probability + odds.minority_probability < 1);  // one draw decides between them and a bare majority
  return odds;
}

void draw_odds_of_operations(RoundOdds& odds, const RoundBounds& bounds, Random random) {
  odds.has_single_operations = true;
  // Such a round costs one operation and no election, and a bug needs three or four of them in the right order.
  odds.rounds = static_cast<std::size_t>(random.across(100, 200));
  // An interrupted update leaves the replicas different. The others repair that, which some bugs need too.
  odds.interrupt_probability = probability(random, 0.4, 0.8);
  // A node that runs on finishes its update later, and one that crashes leaves it unfinished for ever.
  odds.crash_probability = probability(random, -0.1, 0.8, bounds.allows("crash"));
  // An unfinished update shows when some majorities have it and others do not.
  odds.bypass_probability = probability(random, 0.3, 0.9);
  // Queued packets finish an interrupted update late. Without them it stays unfinished.
  odds.reset_probability = probability(random, 0, 2, bounds.allows("reset"));
}

void draw_odds_of_store(RoundOdds& odds, Random random) {
  // Such a run then costs about as much as one with faults at random times.
  odds.rounds *= 2;
  // A protocol that expels slow replicas is down to one after a few rounds, unless the others get time to rejoin. That also repairs the
  // logs that other bugs need, so many runs never do it.
  odds.recovery_probability = probability(random, -0.3, 0.4);
  odds.recovery = odds.time_scale;
  // Those runs spend their rounds on changes of leader instead.
  if (odds.recovery_probability == 0) {
    odds.exclude_leader_probability = probability(random, 0.7, 1.3);
    odds.same_side_probability = 0;
  }
  // The calibrated scale includes the client's timeouts, so the nodes' own may be far shorter.
  odds.time_scale = random.across(1 + odds.time_scale / 4, odds.time_scale);
}

void draw_odds_of_changes(RoundOdds& odds, const RoundBounds& bounds, Random random) {
  // The user has asked for these commands, so no run is without them. Each may last several rounds.
  odds.command_probability = probability(random, 0.05, 0.3);
  // A clean restart and a stall each take the time of several rounds. So they are rare, and most runs have none.
  odds.restart_probability = probability(random, -0.3, 0.15, bounds.allows("restart"));
  odds.stall_probability = probability(random, -0.3, 0.1, bounds.allows("stall"));
  // Bugs of membership need several changes close together. With more, most rounds would be spent on changes in doubt.
  odds.member_change_probability = probability(random, 0.1, 0.6, bounds.changes_members);
  // Each node must move at least once, also in a run of 16 rounds.
  odds.version_move_probability = probability(random, 0.15, 0.6, bounds.changes_versions);
  // Most bugs of versions need a mixed cluster, so a third of the runs stay mixed. The others test what follows the upgrade.
  odds.mixed_versions_share = random.hundredths_between(0.2, 1.4);
}

}  // namespace clio::run
