// Most deep bugs of replication need several changes of leader, each a few messages after the one before. A clock cannot hit those moments.
// So a round counts steps: syncs, packets that are no heartbeats, and answers. It lets only a bare majority talk, and ends a few steps
// after a leader appears. All other packets wait, and come in a later round.
//
// Each phase is a member function. It ends by calling the next one, or by waiting for an event or a timeout:
//
//     all links are cut:   next_round -> [crash_nodes] -> ask_while_cut -> [change_while_cut] -> choose_side -> [await_first_vote]
//     the side may talk:   open_links -> [open_late_link] -> end_round -> [change_within_side]
//
// A calm round has no faults, and measures how many steps a commit takes. One also comes whenever updates have failed for long, so that no
// run starves. The tour closes a run. It makes each node lead and reads it, because a follower's state shows only then.
//
// In some runs, each round has a single operation instead (round_operations.cpp).
//
// round_odds.cpp has the tuning, round_sides.cpp chooses the sides, and assert_invariants() says what holds between two phases.
//
// Tested by tests/testing/search/rounds_test.cpp and tests/testing/gate/rounds_test.cpp. tests/raft measures how fast it finds bugs.
#include "src/simulator/swarm/rounds.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "checker/support/assert.hpp"

namespace clio::run {
namespace {

// A calm round comes after so many without an update. It comes sooner while a change of members is in doubt, because it settles that.
constexpr std::size_t kRoundsWithoutUpdateMax = 8, kRoundsWithoutUpdateInDoubtMax = 4;
constexpr std::size_t kFailedCalmRoundsMax = 2;  // then the store is broken, and more faults would only hide the cause
constexpr std::size_t kRoundsMax = 1000;         // for clients that keep their own pace
constexpr std::size_t kTouredNodesMax = 7, kTriesOnTour = 3;
constexpr std::size_t kTourLengthMax = kTouredNodesMax * kTriesOnTour;
// Timeouts, in time scales. An election may need several tries, and a recovery may need a snapshot too.
constexpr Time kElectionTimeout = 4, kRecoveryTimeout = 10;

/// With roles, nobody knows which of them elects a leader.
std::size_t quorum_of(const Scenario& scenario) { return scenario.roles.empty() ? majority(scenario.nodes) : 2; }

}  // namespace

Rounds::Rounds(const Scenario& scenario, FaultRunner& runner, Hooks hooks, const Changes& changes)
    : scenario_(scenario),
      odds_(scenario.faults.rounds.value()),
      cluster_(scenario.cluster()),
      hooks_(std::move(hooks)),
      random_(Random(scenario.seed).fork(kRounds)),
      faults_(scenario, changes.members, runner, hooks_.due),
      clients_(scenario.workload, Random(scenario.seed).fork(kPlan), 1 + odds_.time_scale / 10, hooks_.send),
      changes_(scenario, changes, faults_),
      sides_(scenario, changes_, random_),
      followed_(quorum_of(scenario)),
      side_(cluster_.targets()) {}

void Rounds::start(Time now) {
  CLIO_ASSERT(next_phase_ == nullptr && !is_over_);
  const bool begins_calmly = scenario_.workload.opening_reads || odds_.has_single_operations;
  wait(now, 0, begins_calmly ? &Rounds::begin_calm_round : &Rounds::next_round);
  assert_invariants();
}

// Events of the run.

void Rounds::wake(Time now) {
  if (next_phase_ != nullptr) run_next_phase(now);
}

void Rounds::round_began(Time at) {
  round_began_ = at;
  followed_ = FollowedNode(quorum_of(scenario_));
}

void Rounds::received(Time now, const Arrival& arrival) {
  const bool is_late = arrival.at < round_began_;
  if (!are_leaders_logged_ && followed_.shows_leader(arrival.from, arrival.to, now, is_late)) leads(now, arrival.from, /*is_logged=*/false);
  if (traffic_.is_news(arrival)) stepped(now, arrival.to, /*is_sync=*/false);
}

void Rounds::stepped(Time now, Node node, bool is_sync) {
  ++(is_sync ? calm_.steps.syncs : calm_.steps.messages);
  if (awaited_ == Awaited::first_vote && is_sync && node == head_start_)
    return wait(now, random_.across(odds_.round_trip, odds_.time_scale), next_phase_);
  if (awaited_ == Awaited::change_taken && is_sync && node == leaders_.present) return wait(now, odds_.round_trip, next_phase_);
  const bool counts_for_operation = awaited_ == Awaited::operation && !is_sync && operation_.steps_left > 0;
  if (counts_for_operation && --operation_.steps_left == 0) return run_next_phase(now);
  if (!counts_steps() || faults_.healed()) return;
  // Unless its node crashes, a sync ends whether the round does or not. So it would only repeat the state after the step before.
  if (is_sync && !round_.ends_in_crash) return;
  CLIO_ASSERT(round_.steps_left > 0);
  last_stepped_ = node;
  const bool awaits_sync = round_.steps_left == 1 && !is_sync && round_.extra_steps_left > 0;
  --(awaits_sync ? round_.extra_steps_left : round_.steps_left);
  if (round_.steps_left == 0) return end_round(now);
  if (faults_.holds_any() && --round_.steps_until_late_link == 0) return run_next_phase(now);
  await_steps(now, round_.steps_left);
}

void Rounds::leads(Time now, Node node, bool is_logged) {
  leaders_.present = node;
  leaders_.all.insert(node);
  are_leaders_logged_ = is_logged;
  if (awaited_ == Awaited::new_leader) return run_next_phase(now);
  // A leader that has stayed may still be replaced.
  const bool is_awaited = awaited_ == Awaited::election || (awaited_ == Awaited::steps && !round_.has_elected);
  if (!is_awaited || !side_.contains(node) || faults_.healed()) return;
  round_.has_elected = true;
  const bool changes_followers = !round_.ends_in_crash && !must_side_serve_ && random_.chance(odds_.new_followers_probability);
  if (changes_followers) next_side_ = NextSide::new_followers;
  if (round_.steps_after_election == 0 || changes_followers) return end_round(now);
  if (round_.has_load && is_logged) clients_.keep_asking(now);
  awaited_ = Awaited::steps;
  await_steps(now, round_.steps_after_election);
}

void Rounds::call_ended(Time now, const Call& call, bool succeeded, NodeSet heard) {
  // With a workload of reads alone, those stand for updates.
  const bool updated = succeeded && (call.operation != Operation::read || scenario_.workload.reads == 1);
  if (updated) progress_.rounds_without_update = 0;
  const bool is_single =
      (awaited_ == Awaited::request || awaited_ == Awaited::operation) && (!operation_.call || operation_.call->session == call.session);
  if (succeeded && is_single) faults_.served(side_);
  if (updated && (awaited_ == Awaited::steps || awaited_ == Awaited::updates)) {
    round_.has_served = true;
    faults_.served(side_);
    sides_.note_served(side_);
  }
  if (updated && awaited_ == Awaited::updates) {
    // The first update includes the recovery, so only the second measures a commit.
    if (++calm_.updates == 1) calm_.steps = {};
    if (calm_.updates == (commit_steps_ ? 1 : 2)) run_next_phase(now);
  } else if (updated && round_.ends_at_update && awaited_ == Awaited::steps) {
    end_round(now);
  } else if (succeeded && awaited_ != Awaited::operation) {
    stepped(now, heard.size() == 1 ? heard.at(0) : last_stepped_, /*is_sync=*/false);
  }
  clients_.ended(now, call, succeeded, heard);
  if (is_single) return wait(now, 0, &Rounds::next_round);
  if (awaited_ == Awaited::reads && clients_.has_read_all()) run_next_phase(now);
}

void Rounds::change_ended(Time now, Node node) {
  if ((awaited_ == Awaited::change_taken || awaited_ == Awaited::change_ended) && node == changing_) wait(now, 0, next_phase_);
}

// From one phase to the next.

/// It wakes two microseconds before the run's end at the latest, because ending a fault takes one.
void Rounds::wait(Time now, Time timeout, Phase then, Awaited awaited) {
  CLIO_ASSERT(then != nullptr && !is_over_);
  next_phase_ = then;
  awaited_ = awaited;
  hooks_.wake_at(std::min(now + std::max<Time>(1, timeout), scenario_.duration - 2));
}

void Rounds::run_next_phase(Time now) {
  const Phase phase = std::exchange(next_phase_, nullptr);
  CLIO_ASSERT(phase != nullptr);
  const bool is_time_up = faults_.healed() || now + 2 >= scenario_.duration;
  is_time_up ? finish(now) : (this->*phase)(now);
  assert_invariants();
}

void Rounds::assert_invariants() const {
  // A phase that neither waits nor finishes would leave its faults in place for the rest of the run.
  CLIO_ASSERT(is_over_ == (next_phase_ == nullptr));
  CLIO_ASSERT(!is_over_ || awaited_ == Awaited::nothing);
  CLIO_ASSERT(!side_.empty() && side_.without(cluster_.targets()).empty());
  CLIO_ASSERT(progress_.failed_calm_rounds <= kFailedCalmRoundsMax && tour_.size() <= kTourLengthMax);
  CLIO_ASSERT(awaited_ != Awaited::first_vote || side_.contains(head_start_));
  CLIO_ASSERT((awaited_ != Awaited::change_taken && awaited_ != Awaited::change_ended) || changes_.changing().contains(changing_));
  if (!counts_steps()) return;
  // The side can work, and each of its late links will open unless the round ends before.
  for (const Node node : side_) CLIO_ASSERT(!faults_.is_down(node));
  CLIO_ASSERT(round_.steps_left > 0 && round_.steps_until_late_link > 0);
  CLIO_ASSERT(faults_.holds_any() == (next_phase_ == &Rounds::open_late_link));
  CLIO_ASSERT(round_.ends_in_crash || round_.extra_steps_left == 0);
  CLIO_ASSERT(round_.has_load || !round_.ends_at_update);
}

// A round.

void Rounds::next_round(Time now) {
  const bool has_enough = hooks_.send ? progress_.rounds >= odds_.rounds || !clients_.can_ask() : progress_.rounds >= kRoundsMax;
  if (progress_.failed_calm_rounds == kFailedCalmRoundsMax) return finish(now);
  if (has_enough) return odds_.has_tour && clients_.can_ask() ? begin_tour(now) : finish(now);
  ++progress_.rounds;
  if (++progress_.rounds_without_update > (changes_.doubtful().empty() ? kRoundsWithoutUpdateMax : kRoundsWithoutUpdateInDoubtMax))
    return begin_calm_round(now);
  if (odds_.recovery_probability > 0 && random_.chance(odds_.recovery_probability)) return recover(now);
  cut_all_links(now);
  if (odds_.has_single_operations && hooks_.send) return prepare_operation(now);
  if (!std::exchange(round_.ends_in_crash, false)) return ask_while_cut(now);
  // Usually the crash undoes the last step. One that comes a little later meets what the node does next.
  constexpr double kLateCrashProbability = 0.3;
  random_.chance(kLateCrashProbability) ? wait(now, random_.across(1, odds_.round_trip), &Rounds::crash_nodes) : crash_nodes(now);
}

void Rounds::recover(Time now) {
  clients_.rest();
  open_all_links(now);
  wait(now, odds_.recovery, &Rounds::next_round);
}

/// The node of the last step has the most to lose, so it is the usual victim.
void Rounds::crash_nodes(Time now) {
  constexpr double kLastSteppedProbability = 0.8;
  const NodeSet targets = cluster_.targets();
  const bool hits_last_stepped = targets.contains(last_stepped_) && random_.chance(kLastSteppedProbability);
  const auto crash = [&](Node node) {
    if (faults_.crash(now, node, random_)) changes_.after_crash(now, node);
  };
  crash(hits_last_stepped ? last_stepped_ : some_node_of(targets, random_));
  // A manager takes few steps, but must remember each of them.
  constexpr double kManagerProbability = 0.5;
  for (const Cluster::Group& group : cluster_.groups()) {
    if (group.size == 1 && random_.chance(kManagerProbability)) crash(group.node(0));
  }
  for (const Node node : random_.chance(odds_.crash_all_probability) ? targets : NodeSet()) crash(node);
  ask_while_cut(now);
}

/// A leader that nobody hears takes requests, and syncs them.
void Rounds::ask_while_cut(Time now) {
  changes_.between_rounds(now, leaders_, static_cast<double>(progress_.rounds) / static_cast<double>(odds_.rounds));
  for (const Node node : cluster_.targets()) {
    if (faults_.is_down(node)) leaders_.all.erase(node);
  }
  const bool bursts = random_.chance(odds_.burst_probability);
  if (bursts) clients_.burst(now);
  const bool changes = (side_has_leader() || !are_leaders_logged_) && changes_.plan_members(/*can_succeed=*/false);
  // A leader that nobody hears soon steps down, so a change cannot wait for long.
  const Time length = bursts ? random_.across(2 * odds_.round_trip, changes ? 4 * odds_.round_trip : odds_.time_scale) : 0;
  wait(now, scenario_.faults.slow_sync + length, changes ? &Rounds::change_while_cut : &Rounds::choose_side);
}

/// That leader takes changes of members too. Its sync shows that one has reached it.
void Rounds::change_while_cut(Time now) {
  if (!ask_for_change(now)) return choose_side(now);
  wait(now, odds_.time_scale / 3, &Rounds::change_while_cut, Awaited::change_taken);
}

void Rounds::choose_side(Time now) {
  side_ = draw_side();
  const std::optional<NodeSet> aimed = side_that_must_serve(now);
  side_ = aimed.value_or(side_);
  must_side_serve_ = aimed.has_value() || next_side_ == NextSide::missed_update;
  head_start_ = !side_has_leader() && random_.chance(odds_.head_start_probability) ? some_node_of(side_, random_) : kNobody;
  bool has_read = false;
  for (const Node node : cluster_.targets()) {
    const bool is_inside = side_.contains(node), waits_for_head_start = head_start_ != kNobody && node != head_start_;
    // A leader that comes back is first asked for the newest value, by those who still believe in it.
    if (is_inside && node != leaders_.present && leaders_.all.contains(node)) {
      has_read = clients_.read_from_former_leader(now, node, odds_.read_former_leader_probability) || has_read;
      leaders_.all.erase(node);
    }
    faults_.set_paused(now, node, is_inside ? waits_for_head_start : random_.chance(odds_.pause_probability));
    if (is_inside && !waits_for_head_start) faults_.restart(now, node);
  }
  // A node that has just started syncs its files, and those syncs are no votes.
  if (head_start_ != kNobody) return wait(now, 2 * odds_.round_trip + 3 * scenario_.faults.slow_sync, &Rounds::await_first_vote);
  wait(now, has_read ? 2 * odds_.round_trip : 0, &Rounds::open_links);
}

/// The next sync of the node with the head start is probably that of a vote for itself.
void Rounds::await_first_vote(Time now) { wait(now, 2 * odds_.time_scale, &Rounds::open_links, Awaited::first_vote); }

void Rounds::open_links(Time now) {
  std::vector<std::pair<Node, Node>> late;  // in a random order
  for (const Node from : side_) {
    faults_.set_paused(now, from, false);
    faults_.restart(now, from);
    for (const Node to : side_.without(from)) {
      if (from < to && random_.chance(odds_.reset_probability)) faults_.reset(now, from, to);
      if (!random_.chance(odds_.late_link_probability)) continue;
      late.insert(late.begin() + static_cast<std::ptrdiff_t>(random_.below(late.size() + 1)), {from, to});
    }
  }
  faults_.let_talk(now, side_, odds_.release_gap);
  for (const auto& [from, to] : late) faults_.hold(now, from, to, random_.chance(odds_.overtake_probability));
  changes_.in_round(now, leaders_, side_);

  draw_round(now);
  if (round_.has_load && (side_has_leader() || !are_leaders_logged_)) clients_.keep_asking(now);
  awaited_ = side_has_leader() ? Awaited::steps : Awaited::election;
  // A leader that has stayed first works off what has waited. An election that never ends must not use up the run.
  constexpr std::size_t kCommitsOfElectionPerNode = 4;
  await_steps(now, side_has_leader() ? 1 + round_.steps_after_election + random_.below(1 + steps_of_usual_round() / 2)
                                     : kCommitsOfElectionPerNode * scenario_.nodes * steps_of_commit());
}

void Rounds::open_late_link(Time now) {
  faults_.release_one(now);
  round_.last_link_opened = now;
  round_.steps_until_late_link = draw_steps(1, steps_of_usual_round());
  await_steps(now, round_.steps_left);
}

/// A side that has just served can commit a change of members too.
void Rounds::end_round(Time now) {
  const bool can_change = std::exchange(round_.has_served, false) && !faults_.holds_any();
  if (can_change) changes_.plan_members(/*can_succeed=*/true);
  next_phase_ = can_change ? &Rounds::change_within_side : &Rounds::next_round;
  run_next_phase(now);
}

/// The nodes outside of the side miss these changes.
void Rounds::change_within_side(Time now) {
  if (!ask_for_change(now)) return next_round(now);
  wait(now, kElectionTimeout * odds_.time_scale, &Rounds::change_within_side, Awaited::change_ended);
}

// A calm round.

void Rounds::begin_calm_round(Time now) {
  open_all_links(now);
  calm_.updates = 0;
  clients_.keep_updating(now);
  wait(now, kRecoveryTimeout * odds_.time_scale, &Rounds::end_calm_round, Awaited::updates);
}

void Rounds::end_calm_round(Time now) {
  progress_.failed_calm_rounds = calm_.updates == 0 ? progress_.failed_calm_rounds + 1 : 0;
  const auto among_majority = [this](std::size_t steps) {
    return (steps * majority(scenario_.nodes) + scenario_.nodes - 1) / scenario_.nodes;
  };
  const std::size_t messages_with_answer = calm_.steps.messages + 1;
  if (calm_.updates == 2) commit_steps_ = {among_majority(messages_with_answer), among_majority(calm_.steps.syncs)};
  end_round(now);
}

// The tour.

void Rounds::begin_tour(Time now) {
  for (const Node node : cluster_.targets().without(changes_.leaving()))
    tour_.insert(tour_.begin(), tour_.size() < kTourLengthMax ? kTriesOnTour : 0, node);
  read_on_tour(now);
}

void Rounds::read_on_tour(Time now) {
  std::erase(tour_, leaders_.present);
  open_all_links(now);
  clients_.read_all(now, leaders_.present == kNobody ? head_start_ : leaders_.present);
  wait(now, clients_.has_read_all() ? 0 : kRecoveryTimeout * odds_.time_scale, &Rounds::catch_up_on_tour, Awaited::reads);
}

/// Only a node with the whole log can win.
void Rounds::catch_up_on_tour(Time now) {
  clients_.rest();
  wait(now, tour_.empty() ? 0 : odds_.time_scale / 2, &Rounds::give_head_start_on_tour);
}

/// The node times out while the others stand still, so it is the first to ask for their votes.
void Rounds::give_head_start_on_tour(Time now) {
  if (tour_.empty() || !clients_.has_read_all()) return finish(now);
  head_start_ = tour_.back();
  tour_.pop_back();
  cut_all_links(now);
  run_only(now, NodeSet().with(head_start_));
  wait(now, 3 * odds_.time_scale / 2, &Rounds::elect_on_tour);
}

void Rounds::elect_on_tour(Time now) {
  side_ = sides_.bare_majority({.with = head_start_, .without = leaders_.present, .no_members = changes_.leaving()});
  CLIO_ASSERT(side_.contains(head_start_));
  run_only(now, side_);
  faults_.let_talk(now, side_);
  wait(now, kElectionTimeout * odds_.time_scale, &Rounds::read_on_tour, Awaited::new_leader);
}

void Rounds::finish(Time now) {
  CLIO_ASSERT(!is_over_);
  is_over_ = true;
  next_phase_ = nullptr;
  awaited_ = Awaited::nothing;
  clients_.rest();
  if (!faults_.healed()) hooks_.over(faults_.end_all(now));
}

// Helpers.

/// In a cluster of five, a leader can commit with other nodes than have elected it, while its predecessor hears of neither.
NodeSet Rounds::draw_side() {
  constexpr std::size_t kNodesMin = 5;
  const NextSide wanted = std::exchange(next_side_, NextSide::usual);
  if (wanted == NextSide::usual) return sides_.draw(side_, leaders_.present);
  RoundSides::Wish wish{.no_members = changes_.leaving(), .avoided = side_};
  if (wanted == NextSide::missed_update) {
    wish.without = leaders_.present;
    return sides_.bare_majority(wish);
  }
  wish.with = leaders_.present;
  if (cluster_.group_of(leaders_.present).size >= kNodesMin && random_.chance(odds_.missed_update_probability)) {
    const NodeSet unaware = leaders_.all.without(side_);
    wish.without = unaware.empty() ? kNobody : some_node_of(unaware, random_);
    next_side_ = NextSide::missed_update;
  }
  return sides_.bare_majority(wish);
}

/// Some nodes of a rival crash first, because what they know of commits may be only in their memory.
std::optional<NodeSet> Rounds::side_that_must_serve(Time now) {
  if (const std::optional<NodeSet> newest = sides_.after_change(leaders_.present)) return newest;
  const std::optional<NodeSet> rival = sides_.rival();
  for (const Node node : rival.value_or(NodeSet())) {
    if (changes_.chance(odds_.crash_probability)) faults_.crash(now, node, random_);
  }
  return rival;
}

void Rounds::draw_round(Time now) {
  constexpr double kCrashAtSyncProbability = 0.6;  // a power failure loses the most just before a sync ends
  constexpr std::size_t kUsualRoundsInLongRound = 8;
  round_ = {.ends_in_crash = random_.chance(odds_.crash_probability), .last_link_opened = now};
  const std::size_t usual = steps_of_usual_round(), longest = kUsualRoundsInLongRound * usual;
  round_.extra_steps_left = round_.ends_in_crash && random_.chance(kCrashAtSyncProbability) ? steps_of_commit() : 0;
  round_.steps_until_late_link = draw_steps(1, usual);
  const bool is_long = random_.chance(odds_.long_round_probability);
  round_.steps_after_election = is_long ? draw_steps(usual, longest) : draw_steps(1, usual + 1) - 1;
  round_.has_load = is_long || random_.chance(odds_.load_probability);
  round_.ends_at_update = !is_long && (random_.chance(odds_.end_at_update_probability) || must_side_serve_);
  if (round_.ends_at_update) {
    round_.has_load = true;
    round_.steps_after_election = longest;
  }
  round_.idle_timeout = random_.across(odds_.time_scale / 2, 2 * odds_.time_scale);
}

/// When nothing happens, a late link opens, or else the round ends.
void Rounds::await_steps(Time now, std::size_t steps) {
  CLIO_ASSERT(counts_steps() && steps > 0);
  round_.steps_left = steps;
  if (faults_.holds_any()) return wait(now, round_.idle_timeout / 2, &Rounds::open_late_link, awaited_);
  const Time election_ends = round_.last_link_opened + kElectionTimeout * odds_.time_scale;
  wait(now, awaited_ == Awaited::election ? election_ends - now : round_.idle_timeout, &Rounds::next_round, awaited_);
}

/// False if no change of members is left. All members run, because a command that first asks a paused one would reach the leader too late.
bool Rounds::ask_for_change(Time now) {
  changing_ = changes_.change_members(now, leaders_.present);
  if (changing_ == kNobody) return false;
  if (changes_.has_changed_members()) sides_.note_change();
  clients_.rest();
  for (const Node node : changes_.changing()) faults_.set_paused(now, node, false);
  return true;
}

void Rounds::cut_all_links(Time now) {
  awaited_ = Awaited::nothing;
  clients_.rest();
  faults_.let_talk(now, {});
}

void Rounds::run_only(Time now, NodeSet nodes) {
  for (const Node node : cluster_.targets()) {
    faults_.set_paused(now, node, odds_.can_pause && !nodes.contains(node));
    if (nodes.contains(node)) faults_.restart(now, node);
  }
}

void Rounds::open_all_links(Time now) {
  side_ = cluster_.targets();
  run_only(now, side_);
  faults_.let_talk(now, side_);
}

/// Small numbers are likelier, because the first steps of a leader matter most.
std::size_t Rounds::draw_steps(std::size_t least, std::size_t most) {
  CLIO_ASSERT(0 < least && least <= most);
  return static_cast<std::size_t>(random_.across(static_cast<Time>(least), static_cast<Time>(most)));
}

/// Only the steps that count in the present round. The bounds guard against a calm round that met odd traffic.
std::size_t Rounds::steps_of_commit() const {
  constexpr std::size_t kLeast = 3, kMost = 40;
  constexpr StepCounts kOfPlainRaft{.messages = 4, .syncs = 2};
  const StepCounts steps = commit_steps_.value_or(kOfPlainRaft);
  return std::clamp(steps.messages + (round_.ends_in_crash ? steps.syncs : 0), kLeast, kMost);
}

std::size_t Rounds::steps_of_usual_round() const {
  return static_cast<std::size_t>(std::ceil(odds_.commits_per_round * static_cast<double>(steps_of_commit())));
}

/// False if leaders are only guessed, because the traffic shows anew in each round whether one has stayed.
bool Rounds::side_has_leader() const {
  return are_leaders_logged_ && side_.contains(leaders_.present) && leaders_.all.contains(leaders_.present);
}

}  // namespace clio::run
