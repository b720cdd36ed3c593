// A causal or sequential anomaly needs a node that shows a write without an earlier one, and a history that proves which write was earlier.
// Random operations and faults rarely produce both. An episode arranges them, as in the litmus tests "message passing" and "write-to-read
// causality" (Alglave, Maranget and Tautschnig, "Herding cats", TOPLAS 2014), but with random nodes, keys and lengths.
//
// Episodes need no feedback from the run. Sessions wait for each other only by the clock, so an episode may miss its aim, but any history
// that results is valid evidence.
//
// Tested by tests/testing/search/episodes_test.cpp. tests/testing/search/README.md has the number of runs for each deliberate bug.
#include "src/simulator/swarm/episodes.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {
namespace {

/// One write of a chain.
struct Hop {
  /// How the history shows that the write follows the previous one.
  enum class Link : std::uint8_t {
    same_session,
    reads_previous,  ///< its session first reads the previous write
    read_ahead       ///< the previous session reads this write's key before it is written; that counts only for `sequential`
  };
  std::size_t session = 0;
  Key key = 0;
  Link link = Link::same_session;
};

struct ChainOdds {
  Time length_min = 2, length_max = 4;
  double same_session = 0.25;  ///< of the writes after the first
  double at_victim = 0.15;     ///< of the writes that change the session
  double overwrite = 0.2;
};

class EpisodeDraw {
 public:
  explicit EpisodeDraw(const Scenario& scenario)
      : scenario_(scenario),
        odds_(*scenario.faults.episodes),
        group_(nodes_of_episodes(scenario.cluster())),
        sessions_(NodeSet::first(std::min(group_.size, scenario.workload.sessions))),
        random_(Random(scenario.seed).fork(kPlan).fork(hash_of("episodes"))) {}

  Episodes all() && {
    while (made_.plan.size() < scenario_.workload.operations && now_ < scenario_.duration) add_episode();
    made_.duration = std::min(now_, scenario_.duration);
    std::erase_if(made_.schedule, [&](const Fault& fault) { return fault.at >= made_.duration; });
    for (Fault& fault : made_.schedule) fault.until = std::min(fault.until, made_.duration);
    std::ranges::stable_sort(made_.schedule, [](const Fault& a, const Fault& b) { return a.at < b.at; });
    return std::move(made_);
  }

 private:
  using Kind = Fault::Kind;

  void add_episode() {
    const Time began = now_;
    victim_ = index(some_node_of(sessions_, random_));
    // Most episodes hide a write. The others provoke a catch-up or a retransmission, which are rarely tested paths of a store.
    const double kind = random_.fraction();
    if (kind < 0.08) {
      play_with_deaf_writer();
    } else if (kind < 0.2 && odds_.restart > 0) {
      play_with_victim_down();
    } else if (kind < 0.35 && odds_.restart > 0) {
      play_with_restart_of_victim();
    } else {
      play_with_hidden_write();
    }
    if (odds_.clock_jump > 0 && random_.chance(0.5)) step_clocks(began - 1);
    now_ += 2 * odds_.step;
  }

  void draw_chain(const ChainOdds& odds) {
    constexpr Key kKeysMax = 5;  // shared keys find more bugs than new ones
    unused_keys_.clear();
    for (Key key = 0; key < kKeysMax && key < scenario_.workload.keys; ++key) unused_keys_.push_back(key);
    const auto length = static_cast<std::size_t>(random_.between(odds.length_min, odds.length_max));
    hidden_ = random_.chance(0.7) ? 0 : 1 + random_.below(length - 1);
    chain_.clear();
    chain_.push_back({.session = other_session(victim_), .key = unused_key()});
    while (chain_.size() < length) {
      const std::size_t previous = chain_.back().session;
      const NodeSet others = sessions_.without(node_at(previous)), bystanders = others.without(node_at(victim_));
      Hop hop{.session = previous};
      if (!random_.chance(odds.same_session)) {
        hop.session = index(some_node_of(bystanders.empty() || random_.chance(odds.at_victim) ? others : bystanders, random_));
        hop.link = random_.chance(0.3) ? Hop::Link::read_ahead : Hop::Link::reads_previous;
      }
      const bool overwrites = random_.chance(chain_.size() == hidden_ ? 0.6 : odds.overwrite);
      hop.key = overwrites ? random_.one_of(chain_).key : unused_key();
      chain_.push_back(hop);
    }
  }

  /// The victim makes the first write, but hears no acknowledgement. It may send the write again after the others have overwritten it.
  void play_with_deaf_writer() {
    draw_chain({.length_max = 3, .overwrite = 0.8});
    chain_[0].session = victim_;
    chain_[1] = {.session = other_session(victim_), .key = chain_[0].key, .link = Hop::Link::reads_previous};
    hold_links_to(victim_);
    write_chain();
    wait_for_timeouts();
    read_chain(chain_[1].session, chain_[1].session);
    release_links();
  }

  /// The victim misses a long chain, and is read while it catches up. Often it cannot hear the second writer, and gets only a part.
  void play_with_victim_down() {
    draw_chain({.length_min = 4, .length_max = 9, .same_session = 0.55, .at_victim = 0, .overwrite = 0.35});
    const Time began = now_;
    const auto is_of_first_writer = [&](const Hop& hop) { return hop.session == chain_.front().session; };
    const auto second = std::ranges::find_if_not(chain_, is_of_first_writer);
    if (second != chain_.end() && random_.chance(0.6)) hold(group_.node(second->session), NodeSet().with(group_.node(victim_)));
    write_chain();
    crash(victim_, began - 1, now_);
    read_during_catch_up(random_.across(2 * odds_.step, odds_.restart));
    release_links();
  }

  /// The victim misses a chain, makes later writes of its own, and restarts. If it then resumes replication at the wrong place, the chain
  /// is lost for good. One more write that depends on the chain shows that.
  void play_with_restart_of_victim() {
    draw_chain({.length_max = 3, .same_session = 0.5, .at_victim = 0});
    for (const Key key : keys_newest_first()) read(chain_.front().session, key);  // so the older values precede the chain
    hold_links_to(victim_);
    write_chain();
    for (Time left = random_.between(1, 2); left > 0; --left) write(victim_, unused_key());
    crash(victim_, now_, now_ + 1 + odds_.step / 3);
    now_ += random_.across(2 * odds_.step, odds_.restart);
    release_links();
    now_ += odds_.restart;
    chain_.push_back({.session = chain_.back().session, .key = chain_.back().key});
    write(chain_.back().session, chain_.back().key);
    read_chain(victim_, victim_);
  }

  void play_with_hidden_write() {
    draw_chain({});
    const std::size_t restarts_before = odds_.restart > 0 && random_.chance(0.15) ? 1 + random_.below(chain_.size() - 1) : 0;
    const std::size_t victim_writes_after =
        !random_.chance(0.4) ? SIZE_MAX : std::min<std::size_t>(hidden_ + random_.below(2), chain_.size() - 1);
    const bool has_conflict = victim_writes_after != SIZE_MAX && random_.chance(0.65);
    for (std::size_t hop = 0; hop < chain_.size(); ++hop) {
      link_to_previous(hop);
      if (hop > 0 && hop == restarts_before) restart_deaf(chain_[hop].session);
      hop == hidden_ ? write_hidden() : write(chain_[hop].session, chain_[hop].key);
      if (hop == victim_writes_after) write_at_victim(has_conflict ? chain_[hop].key : unused_key());
      if (hop == hidden_ && random_.chance(0.12)) wait_for_timeouts();  // the write may itself wait for the victim
    }
    if (random_.chance(0.2)) wait_for_timeouts();
    read_chain(victim_, victim_);
    if (chain_.back().session != victim_) read_chain(chain_.back().session, chain_.back().session);
    if (odds_.moves && random_.chance(0.6)) move_to_victim();
    release_links();
    if (!has_conflict) return;
    now_ += 2 * odds_.step;
    for (const std::size_t session : {victim_, chain_[victim_writes_after].session}) read_chain(session, session);
  }

  /// If versions come from a logical clock, the victim needs several writes to overtake the chain.
  void write_at_victim(Key key) {
    for (Time left = random_.between(1, 3); left > 0; --left) write(victim_, key);
  }

  void write_chain() {
    for (std::size_t hop = 0; hop < chain_.size(); ++hop) link_to_previous(hop), write(chain_[hop].session, chain_[hop].key);
  }

  void wait_for_timeouts() { now_ += random_.across(odds_.timeout / 25, odds_.timeout); }

  void link_to_previous(std::size_t hop) {
    if (chain_[hop].link == Hop::Link::reads_previous) read(chain_[hop].session, key_of(chain_[hop - 1]));
    if (chain_[hop].link == Hop::Link::read_ahead) read(chain_[hop - 1].session, key_of(chain_[hop]));
  }

  /// The write may travel through any node. If only its own messages stay held, the holds can therefore begin on all links.
  void write_hidden() {
    const Hop& hop = chain_[hidden_];
    NodeSet deaf = NodeSet().with(group_.node(victim_));
    if (hidden_ + 1 < chain_.size() && chain_[hidden_ + 1].link == Hop::Link::read_ahead)
      deaf.insert(group_.node(chain_[hidden_ + 1].session));
    const bool is_overtaken = random_.chance(odds_.overtaking);
    const std::size_t first = holds_.size();
    for (const Node node : scenario_.cluster().targets()) {
      if (is_overtaken || node == group_.node(hop.session) || random_.chance(0.15)) hold(node, deaf);
    }
    write(hop.session, hop.key);
    for (std::size_t i = first, count = holds_.size(); is_overtaken && i < count; ++i) {
      Fault& whole_link = holds_[i];
      whole_link.until = now_ + 1;
      if (odds_.holds == EpisodeOdds::Holds::queue)
        holds_.push_back({.kind = Kind::hold, .at = now_, .nodes = whole_link.nodes, .side = whole_link.side, .overtaken = true});
    }
    now_ += 2;
  }

  /// A client that has seen the hidden write moves to the victim. Sometimes it writes there, and the victim's own client reads that.
  void move_to_victim() {
    const std::size_t mover = random_.chance(0.5) && chain_.back().session != victim_ ? chain_.back().session : other_session(victim_);
    if (mover != chain_.back().session) read(mover, key_of(chain_[hidden_]));
    if (random_.chance(0.7)) return read_chain(mover, victim_);
    chain_.push_back({.session = mover, .key = unused_key()});
    call(mover, Operation::write, key_of(chain_.back()), victim_);
    now_ += odds_.step;
    read_chain(victim_, victim_);
  }

  /// The node restarts, and then has only its disk to learn from.
  void restart_deaf(std::size_t session) {
    crash(session, now_, now_ + 1 + odds_.step / 3);
    hold_links_to(session);
    now_ += random_.across(2 * odds_.step, odds_.restart);
  }

  void release_links() {
    now_ += odds_.step;
    const Time longest = holds_.empty() ? 0 : now_ - holds_.front().at;
    for (Fault& fault : holds_) {
      if (fault.until == 0) fault.until = now_;
      if (odds_.holds == EpisodeOdds::Holds::delay) fault.amount = now_ - fault.at;
      made_.schedule.push_back(std::move(fault));
    }
    holds_.clear();
    if (random_.chance(odds_.resets))
      made_.schedule.push_back({.kind = Kind::reset, .at = now_ - 1, .until = now_, .nodes = {group_.node(victim_)}});
    const Time released = now_;
    if (random_.chance(0.15)) read_during_catch_up(odds_.step);
    if (odds_.holds == EpisodeOdds::Holds::delay) now_ = std::max(now_, released + longest);
  }

  /// Nobody knows when the victim catches up, so it reads with growing pauses.
  void read_during_catch_up(Time length) {
    const Time began = now_;
    for (const Time delay : {Time{0}, length / 4, length, length}) {
      now_ = began + delay;
      for (const Key key : keys_newest_first()) call(victim_, Operation::read, key, victim_);
    }
    now_ += odds_.step;
  }

  void step_clocks(Time at) {
    for (const Node node : group_.nodes()) {
      const Time size = random_.between(1 + odds_.clock_jump / 20, odds_.clock_jump);
      made_.schedule.push_back(
          {.kind = Kind::clock, .at = at, .until = now_, .nodes = {node}, .amount = random_.chance(0.5) ? size : -size});
    }
  }

  void hold_links_to(std::size_t session) {
    for (const Node node : scenario_.cluster().targets()) hold(node, NodeSet().with(group_.node(session)));
  }

  void hold(Node from, NodeSet to) {
    if (to.without(from).empty()) return;
    // Without its handshakes, the link's other direction could not connect either.
    const bool connects = odds_.holds == EpisodeOdds::Holds::queue && random_.chance(0.5);
    holds_.push_back({.kind = Kind::hold, .at = now_ - 1, .nodes = {from}, .side = to.without(from), .connects = connects});
  }

  void crash(std::size_t session, Time at, Time until) {
    made_.schedule.push_back(
        {.kind = Kind::crash, .at = at, .until = until, .nodes = {group_.node(session)}, .kill = random_.chance(scenario_.faults.kills)});
  }

  void call(std::size_t session, Operation operation, Key key, std::size_t node) {
    Call& planned = made_.plan.emplace_back();
    planned.session = session, planned.operation = operation, planned.key = key, planned.at = now_;
    if (operation == Operation::write) planned.value = ++value_;
    if (odds_.moves) planned.node = node;
  }
  void write(std::size_t session, Key key) {
    call(session, Operation::write, key_of({.session = session, .key = key}), session);
    now_ += odds_.step;
  }
  void read(std::size_t session, Key key) { call(session, Operation::read, key, session), now_ += odds_.step / 2; }
  void read_chain(std::size_t session, std::size_t node) {
    for (const Key key : keys_newest_first()) call(session, Operation::read, key, node);
    now_ += odds_.step / 2;
  }

  /// If each key has one writer, a session writes one of its own keys instead of the key that was drawn.
  [[nodiscard]] Key key_of(const Hop& hop) { return static_cast<Key>(key_for(scenario_.workload, hop.session, false, hop.key, random_)); }
  [[nodiscard]] std::vector<Key> keys_newest_first() {
    std::vector<Key> keys;
    for (auto hop = chain_.rbegin(); hop != chain_.rend(); ++hop) {
      const Key key = key_of(*hop);
      if (!std::ranges::contains(keys, key)) keys.push_back(key);
    }
    return keys;
  }
  [[nodiscard]] std::size_t other_session(std::size_t session) { return index(some_node_of(sessions_.without(node_at(session)), random_)); }
  /// The keys come in random order, because a store may work in the order of their names. If none is left, the episode repeats one.
  [[nodiscard]] Key unused_key() {
    if (unused_keys_.empty()) return random_.one_of(chain_).key;
    const Key key = random_.one_of(unused_keys_);
    std::erase(unused_keys_, key);
    return key;
  }

  const Scenario& scenario_;
  const EpisodeOdds odds_;
  const Cluster::Group group_;
  const NodeSet sessions_;  ///< by their numbers
  Random random_;
  Episodes made_;
  Time now_ = 1 + scenario_.faults.calm + odds_.step;
  std::int64_t value_ = 0;
  // The current episode.
  std::size_t victim_ = 0;  ///< the session whose node misses a write
  std::vector<Hop> chain_;
  std::size_t hidden_ = 0;  ///< the place of that write in the chain
  std::vector<Key> unused_keys_;
  std::vector<Fault> holds_;  ///< in the order of their beginnings; `until` is 0 if the hold lasts until the end of the episode
};

}  // namespace

Cluster::Group nodes_of_episodes(const Cluster& cluster) {
  Cluster::Group largest;
  for (const Cluster::Group& group : cluster.groups()) {
    if (group.takes_faults() && group.size > largest.size) largest = group;
  }
  return largest;
}

bool suits_episodes(const Scenario& scenario) {
  const Workload& workload = scenario.workload;
  const bool shows_writes = workload.has_registers() || workload.object == "list" || workload.object == "set";
  const bool has_single_operations = workload.transaction_max == 1 && !workload.scans;
  return shows_writes && has_single_operations &&
         std::min({nodes_of_episodes(scenario.cluster()).size, workload.sessions, workload.keys}) > 1;
}

Episodes draw_episodes(const Scenario& scenario) { return EpisodeDraw(scenario).all(); }

Plan plan_of(const Scenario& scenario, std::uint64_t stream) {
  if (scenario.plan) return *scenario.plan;
  return scenario.faults.episodes ? draw_episodes(scenario).plan : draw_plan(scenario.workload, Random(scenario.seed).fork(stream));
}

}  // namespace clio::run
