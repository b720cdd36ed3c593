// Most deep bugs of replication need several changes of leader, each a few messages after the one before. A clock cannot hit those moments.
// So a round counts steps: syncs, packets that are no heartbeats, and answers. It lets only a bare majority talk, and ends a few steps
// after a leader appears. All other packets wait, and come in a later round.
//
// Each phase of a round is a member function, which ends by waiting for the next:
//
//     next_round -> strike -> burst -> change_while_cut -> choose_side -> let_solo_stand -> open_links -> choose_length
//                -> change_in_round -> next_round
//
// A calm round measures how many steps a commit takes. One also comes whenever updates have failed for long, so that no run starves.
//
// Tested by tests/search/rounds_test.cpp and tests/gate/rounds_test.cpp.
#include "src/run/rounds.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace clio::run {
namespace {

constexpr std::size_t kRoundsWithoutUpdateMax = 8, kRoundsInDoubtMax = 4, kFailedCalmRoundsMax = 2, kRoundsMax = 1000;
constexpr std::size_t kTouredMax = 7, kTriesOnTour = 3;
constexpr Time kScalesOfElection = 4, kScalesOfRecovery = 10;

}  // namespace

Rounds::Rounds(const Scenario& scenario, FaultRunner& runner, Hooks hooks, const Changes& changes)
    : scenario_(scenario),
      odds_(scenario.faults.rounds.value()),
      cluster_(scenario.cluster()),
      hooks_(std::move(hooks)),
      random_(Random(scenario.seed).fork(kRounds)),
      faults_(scenario, changes.members, runner, hooks_.due),
      clients_(scenario.workload, Random(scenario.seed).fork(kPlan), 1 + odds_.scale / 10, hooks_.send),
      changes_(scenario, changes, faults_),
      side_(cluster_.targets()) {}

void Rounds::start(Time now) { wait(now, 0, scenario_.workload.opening_reads ? &Rounds::play_calmly : &Rounds::next_round); }

// What the run does.

void Rounds::wake(Time now) {
  if (next_ != nullptr) go_on(now);
}

void Rounds::stepped(Time now, Node node, bool is_sync) {
  ++(is_sync ? calm_steps_.syncs : calm_steps_.messages);
  if (awaited_ == Awaited::solo_sync && is_sync && node == solo_) return wait(now, random_.across(odds_.hop, odds_.scale), next_);
  if (awaited_ == Awaited::change_taken && is_sync && node == leader_) return wait(now, odds_.hop, next_);
  if ((awaited_ != Awaited::steps && awaited_ != Awaited::election) || faults_.healed()) return;
  // Unless its node crashes, a sync ends whether the round does or not. So it would only repeat the state after the step before.
  if (is_sync && !ends_in_crash_) return;
  last_stepped_ = node;
  const bool awaits_sync = steps_left_ == 1 && !is_sync && steps_to_sync_ > 0;
  --(awaits_sync ? steps_to_sync_ : steps_left_);
  if (steps_left_ == 0) return end_round(now);
  if (faults_.holds_any() && --steps_to_release_ == 0) return go_on(now);
  count_steps(now, steps_left_);
}

void Rounds::leads(Time now, Node node, bool is_said) {
  leader_ = node;
  have_led_.insert(node);
  leaders_speak_ = is_said;
  if (awaited_ == Awaited::new_leader) return go_on(now);
  // A leader that has stayed may still be replaced.
  const bool is_awaited = awaited_ == Awaited::election || (awaited_ == Awaited::steps && !has_elected_);
  if (!is_awaited || !side_.contains(node) || faults_.healed()) return;
  has_elected_ = true;
  if (steps_after_election_ == 0) return end_round(now);
  if (works_ && is_said) clients_.work(now);
  awaited_ = Awaited::steps;
  count_steps(now, steps_after_election_);
}

void Rounds::call_ended(Time now, const Call& call, bool succeeded, NodeSet heard) {
  // With a workload of reads alone, those stand for updates.
  const bool updated = succeeded && (call.operation != Operation::read || scenario_.workload.reads == 1);
  if (updated) without_update_ = 0;
  if (updated && (awaited_ == Awaited::steps || awaited_ == Awaited::updates)) note_served();
  if (updated && awaited_ == Awaited::updates) {
    if (++calm_updates_ == 1) calm_steps_ = {};
    if (calm_updates_ == (commit_ ? 1 : 2)) go_on(now);
  } else if (updated && ends_at_update_ && awaited_ == Awaited::steps) {
    end_round(now);
  } else if (succeeded && heard.size() == 1) {
    stepped(now, heard.at(0), false);
  } else if (succeeded) {
    stepped(now, last_stepped_, false);
  }
  clients_.ended(now, call, succeeded, heard);
  if (awaited_ == Awaited::reads && clients_.has_read_all()) go_on(now);
}

void Rounds::change_ended(Time now, Node node) {
  if ((awaited_ == Awaited::change_taken || awaited_ == Awaited::change_ended) && node == changing_) wait(now, 0, next_);
}

void Rounds::wait(Time now, Time length, Phase then, Awaited awaited) {
  next_ = then;
  awaited_ = awaited;
  hooks_.wake_at(std::min(now + std::max<Time>(1, length), scenario_.duration - 2));
}

void Rounds::go_on(Time now) {
  const Phase phase = std::exchange(next_, nullptr);
  if (faults_.healed() || now + 2 >= scenario_.duration) return finish(now);
  (this->*phase)(now);
}

void Rounds::end_round(Time now) {
  const bool can_change = std::exchange(has_served_, false) && !faults_.holds_any();
  if (can_change) changes_.plan_members(/*can_succeed=*/true);
  next_ = can_change ? &Rounds::change_in_round : &Rounds::next_round;
  go_on(now);
}

void Rounds::note_served() {
  faults_.served(side_);
  has_served_ = true;
  unrivalled_ = side_;
}

// A round.

void Rounds::next_round(Time now) {
  const bool has_enough = hooks_.send ? played_ >= odds_.rounds || !clients_.can_ask() : played_ >= kRoundsMax;
  if (failed_calm_rounds_ == kFailedCalmRoundsMax) return finish(now);
  if (has_enough && (!odds_.tours || !clients_.can_ask())) return finish(now);
  if (has_enough) {
    for (const Node node : cluster_.targets().without(changes_.leaving()))
      to_tour_.insert(to_tour_.begin(), to_tour_.size() < kTouredMax * kTriesOnTour ? kTriesOnTour : 0, node);
    return read_on_tour(now);
  }
  ++played_;
  if (++without_update_ > (changes_.doubtful().empty() ? kRoundsWithoutUpdateMax : kRoundsInDoubtMax)) return play_calmly(now);
  cut(now);
  if (!std::exchange(ends_in_crash_, false)) return burst(now);
  random_.chance(0.3) ? wait(now, random_.across(1, odds_.hop), &Rounds::strike) : strike(now);
}

void Rounds::play_calmly(Time now) {
  open_to_all(now);
  calm_updates_ = 0;
  clients_.update(now);
  wait(now, kScalesOfRecovery * odds_.scale, &Rounds::end_calm_round, Awaited::updates);
}

void Rounds::end_calm_round(Time now) {
  failed_calm_rounds_ = calm_updates_ == 0 ? failed_calm_rounds_ + 1 : 0;
  const auto among_majority = [this](std::size_t steps) {
    return (steps * majority(scenario_.nodes) + scenario_.nodes - 1) / scenario_.nodes;
  };
  if (calm_updates_ == 2) commit_ = {among_majority(calm_steps_.messages + 1), among_majority(calm_steps_.syncs)};  // with the answer
  end_round(now);
}

void Rounds::strike(Time now) {
  const NodeSet targets = cluster_.targets();
  const Node victim = targets.contains(last_stepped_) && random_.chance(0.8) ? last_stepped_ : some_node_of(targets, random_);
  const auto crash = [&](Node node) {
    if (faults_.crash(now, node, random_)) changes_.after_crash(now, node);
  };
  crash(victim);
  for (const Node node : random_.chance(odds_.together) ? targets : NodeSet()) crash(node);
  burst(now);
}

/// A leader that nobody hears takes requests, and syncs them.
void Rounds::burst(Time now) {
  changes_.between_rounds(now, {leader_, have_led_}, static_cast<double>(played_) / static_cast<double>(odds_.rounds));
  for (const Node node : cluster_.targets()) {
    if (faults_.is_down(node)) have_led_.erase(node);
  }
  const bool bursts = random_.chance(odds_.bursts);
  if (bursts) clients_.burst(now);
  const bool has_leader = (side_.contains(leader_) && have_led_.contains(leader_)) || !leaders_speak_;
  const bool changes = has_leader && changes_.plan_members(/*can_succeed=*/false);
  // A leader that nobody hears soon steps down, so a change cannot wait for long.
  const Time length = bursts ? random_.across(2 * odds_.hop, changes ? 4 * odds_.hop : odds_.scale) : 0;
  wait(now, scenario_.faults.slow_sync + length, changes ? &Rounds::change_while_cut : &Rounds::choose_side);
}

/// It takes changes of members too. Its sync shows that one has reached it.
void Rounds::change_while_cut(Time now) {
  if (!change_members(now)) return choose_side(now);
  wait(now, odds_.scale / 3, &Rounds::change_while_cut, Awaited::change_taken);
}

/// A change of members must never let two sides without a common node serve. So the leader's newest majority serves first, and then a
/// majority of some other set that shares no node with it.
std::optional<NodeSet> Rounds::side_after_change(Time now) {
  constexpr int kDraws = 8;
  if (std::exchange(has_changed_, false) && changes_.chance(0.7)) return majorities(false, leader_, kNobody, changes_.leaving());
  for (int draws = !unrivalled_.empty() && changes_.chance(0.8) ? kDraws : 0; draws > 0; --draws) {
    const NodeSet rival = majorities(false, kNobody, kNobody, changes_.no_members(), unrivalled_);
    if (!rival.intersected(unrivalled_).intersected(changes_.changing()).empty()) continue;
    if (changes_.chance(0.6)) unrivalled_.clear();
    for (const Node node : rival) {
      if (changes_.chance(odds_.crashes)) faults_.crash(now, node, random_);  // what it knows of commits may be only in its memory
    }
    return rival;
  }
  return std::nullopt;
}

void Rounds::choose_side(Time now) {
  if (!random_.chance(odds_.stays)) {
    const double lot = random_.fraction();
    const Node left_out = random_.chance(odds_.deposes) ? leader_ : kNobody;
    const NodeSet no_members = changes_.chance(changes_.doubtful().empty() ? 0.1 : 0.6) ? changes_.no_members() : changes_.leaving();
    side_ = lot < odds_.everybody ? cluster_.targets() : majorities(lot < odds_.everybody + odds_.minority, kNobody, left_out, no_members);
  }
  const std::optional<NodeSet> aimed = side_after_change(now);
  side_ = aimed.value_or(side_);
  must_serve_ = aimed.has_value();
  solo_ = !is_led() && random_.chance(odds_.solos) ? some_node_of(side_, random_) : kNobody;
  bool greeted = false;
  for (const Node node : cluster_.targets()) {
    const bool is_inside = side_.contains(node);
    // A leader that comes back is first asked for the newest value, by those who still believe in it.
    if (is_inside && node != leader_ && have_led_.contains(node)) {
      greeted = clients_.greet(now, node, odds_.greets) || greeted;
      have_led_.erase(node);
    }
    faults_.set_paused(now, node, is_inside ? solo_ != kNobody && node != solo_ : random_.chance(odds_.freezes));
    if (is_inside && (solo_ == kNobody || node == solo_)) faults_.restart(now, node);
  }
  if (solo_ != kNobody) return wait(now, 2 * odds_.hop + 3 * scenario_.faults.slow_sync, &Rounds::let_solo_stand);
  wait(now, greeted ? 2 * odds_.hop : 0, &Rounds::open_links);
}

/// Its next sync is probably that of a vote for itself.
void Rounds::let_solo_stand(Time now) { wait(now, 2 * odds_.scale, &Rounds::open_links, Awaited::solo_sync); }

void Rounds::open_links(Time now) {
  std::vector<std::pair<Node, Node>> late;
  for (const Node from : side_) {
    faults_.set_paused(now, from, false);
    faults_.restart(now, from);
    for (const Node to : side_.without(from)) {
      if (from < to && random_.chance(odds_.drops)) faults_.reset(now, from, to);
      if (!random_.chance(odds_.late)) continue;
      late.insert(late.begin() + static_cast<std::ptrdiff_t>(random_.below(late.size() + 1)), {from, to});
    }
  }
  faults_.let_talk(now, side_, odds_.gap);
  for (const auto& [from, to] : late) faults_.hold(now, from, to, random_.chance(odds_.overtakes));
  changes_.in_round(now, {leader_, have_led_}, side_);
  choose_length(now);
}

/// The nodes outside of the side miss these changes.
void Rounds::change_in_round(Time now) {
  if (!change_members(now)) return next_round(now);
  wait(now, kScalesOfElection * odds_.scale, &Rounds::change_in_round, Awaited::change_ended);
}

void Rounds::choose_length(Time now) {
  ends_in_crash_ = random_.chance(odds_.crashes);
  steps_to_sync_ = ends_in_crash_ && random_.chance(0.6) ? steps_of_commit() : 0;
  steps_to_release_ = some_steps(1, steps_max());
  has_elected_ = false;
  constexpr std::size_t kLongRound = 8, kElection = 4;  // times a usual round, and a commit for each node
  const bool is_long = random_.chance(odds_.long_rounds);
  steps_after_election_ = is_long ? some_steps(steps_max(), kLongRound * steps_max()) : some_steps(1, steps_max() + 1) - 1;
  works_ = is_long || random_.chance(odds_.busy);
  ends_at_update_ = !is_long && (random_.chance(odds_.until_update) || must_serve_);
  has_served_ = false;
  if (ends_at_update_) {
    works_ = true;
    steps_after_election_ = kLongRound * steps_max();
  }
  opened_ = now;
  patience_ = random_.across(odds_.scale / 2, 2 * odds_.scale);
  if (works_ && (is_led() || !leaders_speak_)) clients_.work(now);
  awaited_ = is_led() ? Awaited::steps : Awaited::election;
  count_steps(now,
              is_led() ? 1 + steps_after_election_ + random_.below(1 + steps_max() / 2) : kElection * scenario_.nodes * steps_of_commit());
}

/// A link that is late also opens when nothing happens.
void Rounds::count_steps(Time now, std::size_t steps) {
  steps_left_ = steps;
  if (faults_.holds_any()) return wait(now, patience_ / 2, &Rounds::open_one_more, awaited_);
  wait(now, awaited_ == Awaited::election ? opened_ + kScalesOfElection * odds_.scale - now : patience_, &Rounds::next_round, awaited_);
}

void Rounds::open_one_more(Time now) {
  faults_.release_one(now);
  opened_ = now;
  steps_to_release_ = some_steps(1, steps_max());
  count_steps(now, steps_left_);
}

void Rounds::finish(Time now) {
  next_ = nullptr;
  awaited_ = Awaited::nothing;
  clients_.rest();
  if (!faults_.healed()) hooks_.over(faults_.end_all(now));
}

// The tour. A follower's state shows only once it leads.

void Rounds::read_on_tour(Time now) {
  std::erase(to_tour_, leader_);
  open_to_all(now);
  clients_.read_all(now, leader_ == kNobody ? solo_ : leader_);
  wait(now, clients_.has_read_all() ? 0 : kScalesOfRecovery * odds_.scale, &Rounds::catch_up_on_tour, Awaited::reads);
}

/// Only a node with the whole log can win.
void Rounds::catch_up_on_tour(Time now) {
  clients_.rest();
  wait(now, to_tour_.empty() ? 0 : odds_.scale / 2, &Rounds::next_on_tour);
}

/// The node times out while the others stand still, so it is the first to ask for their votes.
void Rounds::next_on_tour(Time now) {
  if (to_tour_.empty() || !clients_.has_read_all()) return finish(now);
  solo_ = to_tour_.back();
  to_tour_.pop_back();
  cut(now);
  run_only(now, NodeSet().with(solo_));
  wait(now, 3 * odds_.scale / 2, &Rounds::elect_on_tour);
}

void Rounds::elect_on_tour(Time now) {
  side_ = majorities(false, solo_, leader_, changes_.leaving());
  run_only(now, side_);
  faults_.let_talk(now, side_);
  wait(now, kScalesOfElection * odds_.scale, &Rounds::read_on_tour, Awaited::new_leader);
}

// Helpers.

/// False if none is left. A command that asks a paused node first would wait until the leader has stepped down, so all nodes run.
bool Rounds::change_members(Time now) {
  changing_ = changes_.change_members(now, leader_);
  if (changing_ == kNobody) return false;
  has_changed_ = has_changed_ || changes_.has_changed_members();
  clients_.rest();
  for (const Node node : changes_.changing()) faults_.set_paused(now, node, false);
  return true;
}

void Rounds::cut(Time now) {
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

void Rounds::open_to_all(Time now) {
  side_ = cluster_.targets();
  run_only(now, side_);
  faults_.let_talk(now, side_);
}

/// A bare majority of each role's members, with as few `avoided` nodes as possible. In a role of one or two nodes that would be all, so
/// there one is sometimes missing.
NodeSet Rounds::majorities(bool too_few, Node with, Node without, NodeSet no_members, NodeSet avoided) {
  NodeSet side;
  for (const Cluster::Group& group : cluster_.groups()) {
    if (!group.takes_faults()) continue;
    NodeSet rest = group.nodes().without(no_members);
    const std::size_t size = rest.size();
    const bool lacks_one = group.size < 3 ? with == kNobody && random_.chance(0.3) : too_few && size > 3;
    if (rest.contains(without) && (size >= 3 || lacks_one)) rest.erase(without);
    if (group.nodes().contains(with)) side.insert(with);  // a leader that removes itself must still commit that
    for (std::size_t left = majority(size) - (lacks_one ? 1 : 0); left > 0; --left) {
      const Node node = rest.contains(with) ? with : some_node_of(rest.without(avoided).empty() ? rest : rest.without(avoided), random_);
      rest.erase(node);
      side.insert(node);
    }
  }
  return side.empty() ? cluster_.targets() : side;
}

std::size_t Rounds::some_steps(std::size_t least, std::size_t most) {
  return static_cast<std::size_t>(random_.across(static_cast<Time>(least), static_cast<Time>(most)));
}

/// Those that count in the present round.
std::size_t Rounds::steps_of_commit() const {
  constexpr std::size_t kLeast = 3, kMost = 40;
  const Steps steps = commit_.value_or(Steps{4, 2});
  return std::clamp(steps.messages + (ends_in_crash_ ? steps.syncs : 0), kLeast, kMost);
}

std::size_t Rounds::steps_max() const {
  return static_cast<std::size_t>(std::ceil(odds_.commits * static_cast<double>(steps_of_commit())));
}

/// The traffic shows anew in each round whether a leader has stayed.
bool Rounds::is_led() const { return leaders_speak_ && side_.contains(leader_) && have_led_.contains(leader_); }

}  // namespace clio::run
