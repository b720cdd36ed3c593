// Aimed faults.
//
// Most bugs of replication need a fault in a window of a few milliseconds, and often a second one in the recovery from the first. Such
// windows open at moments that are rare in a run: an election, a snapshot, a restart. So moments are sorted by their kind and their words,
// and each sort gets faults at the same rate. A moment that comes a thousand times is then seldom hit, and one that comes once usually is.
//
// Faults come in storms. After each, some operations must succeed: they show the damage, and give the next storm something to lose.
//
// Tested by tests/search/aimer_test.cpp.
#include "src/run/aimer.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {
namespace {

constexpr std::size_t kSortsMax = 1000, kWordsMax = 12, kFaultsMax = 10'000;

/// The same for two texts that differ only in words with digits. Later words are mostly data.
std::uint64_t hash_of_words(std::string_view text) {
  constexpr std::string_view kBetween = " \t\"'`=:,;/.-_()[]{}<>";
  std::uint64_t hash = 0;
  std::size_t words = 0;
  for (std::size_t begin = 0, end = 0; words < kWordsMax && (begin = text.find_first_not_of(kBetween, end)) != std::string_view::npos;) {
    end = text.find_first_of(kBetween, begin);
    const std::string_view word = text.substr(begin, end - begin);
    if (word.find_first_of("0123456789") == std::string_view::npos) hash = hash * 31 + hash_of(word), ++words;
  }
  return hash;
}

}  // namespace

Aimer::Aimer(const Scenario& scenario, std::size_t reachable, FaultRunner& runner, Due due, std::function<void(Fault&)> fit)
    : scenario_(scenario),
      aims_(scenario.faults.aims),
      reachable_(reachable),
      runner_(runner),
      due_(std::move(due)),
      fit_(std::move(fit)),
      random_(Random(scenario.seed).fork(kAims)),
      cluster_(scenario.cluster()) {
  for (const Cluster::Group& group : cluster_.groups()) followed_.emplace_back(group.size);
}

void Aimer::sent(Time now, Node from, std::size_t bytes) {
  if (!watches() || index(from) >= scenario_.nodes) return;
  nodes_have_talked_ = true;
  const Node within_group = node_at(index(from) - cluster_.group_of(from).first);
  if (followed_[cluster_.place_of(from)].changes_with(within_group, bytes)) see(now, Moment::election, from);
  see(now, Moment::packet, from);
}

void Aimer::replied(Time now, Node node) {
  if (!nodes_have_talked_) see(now, Moment::packet, node);
}

void Aimer::served(Time now) {
  if (awaited_ > 0 && now >= quiet_until_) --awaited_;
}

void Aimer::see(Time now, Moment moment, Node node, std::string_view what, Time takes) {
  if (!watches() || index(node) >= scenario_.nodes || now + 1 >= scenario_.duration) return;
  const bool rests = now < quiet_until_ + (awaited_ > 0 ? aims_.rest_max : 0);
  if (!is_due(now, moment, what) || rests || runner_.schedule().size() >= kFaultsMax) return;

  const auto is_over = [&](std::size_t number) { return runner_.schedule()[number].until <= now; };
  std::erase_if(blows_, [&](const std::vector<std::size_t>& numbers) { return std::all_of(numbers.begin(), numbers.end(), is_over); });
  const bool crowded = blows_.size() >= aims_.at_once;
  if (crowded && (!aims_.replaces || moment == Moment::packet)) return;

  // A sync is hit before it ends, or right afterwards.
  const Time after = takes > 0 ? (random_.chance(0.5) ? takes / 2 : takes) : random_.chance(0.6) ? 0 : random_.between(0, aims_.delay);
  const Time at = now + 1 + after;
  if (at >= scenario_.duration) return;
  if (crowded) end_at(blows_.front(), at), blows_.pop_front();

  std::vector<std::size_t> numbers;
  Time until = at;
  for (Fault& fault : blow(victim(node), at)) {
    fault.until = std::min(fault.until, scenario_.duration);
    if (fault.until <= fault.at || !may_come(fault)) continue;
    until = std::max(until, fault.until);
    if (fit_) fit_(fault);
    numbers.push_back(runner_.add(fault));
    due_(fault.at, numbers.back(), true);
    due_(fault.until, numbers.back(), false);
  }
  quiet_until_ = at;
  awaited_ = 0;
  if (numbers.empty()) return;
  blows_.push_back(std::move(numbers));
  if (++in_storm_ < aims_.storm) return;
  in_storm_ = 0;
  quiet_until_ = until;
  awaited_ = aims_.rest;
}

bool Aimer::is_due(Time now, Moment moment, std::string_view what) {
  if (moment != Moment::packet && std::find(aims_.moments.begin(), aims_.moments.end(), moment) == aims_.moments.end()) return false;
  const std::uint64_t sort = hash_of_words(what) * 8 + static_cast<std::uint64_t>(moment);
  if (!what.empty() && !Random(scenario_.seed).fork(kAims).fork(sort).chance(aims_.focus)) return false;
  if (last_seen_.size() >= kSortsMax && !last_seen_.contains(sort)) return false;
  const Time since = now - std::exchange(last_seen_[sort], now), every = moment == Moment::packet ? aims_.opening_every : aims_.every;
  return random_.chance(std::min(aims_.chance, static_cast<double>(since) / static_cast<double>(every)));
}

Node Aimer::victim(Node node) {
  const NodeSet targets = cluster_.targets();
  if (!targets.contains(node)) node = some_node_of(targets, random_);
  const Node leader = followed_[cluster_.place_of(node)].node();
  const double lot = random_.fraction();
  if (lot < aims_.at_leader) return leader == kNobody ? node : cluster_.group_of(node).node(index(leader));
  return lot < aims_.at_leader + aims_.at_other ? other_than(node, targets) : node;
}

/// `node` is among them, and is returned only if there is no other.
Node Aimer::other_than(Node node, NodeSet among) {
  const std::size_t count = among.size(), place = among.intersected(NodeSet::first(index(node))).size();
  return count < 2 ? node : among.at((place + 1 + random_.below(count - 1)) % count);
}

std::vector<Fault> Aimer::blow(Node node, Time at) {
  const Time length = random_.across(aims_.length / 4, aims_.length * 4);
  Fault fault{.kind = random_.one_of(aims_.kinds), .at = at, .until = at + length, .nodes = {node}};
  if (fault.kind == Fault::Kind::crash) return crashes(fault);
  if (fault.kind == Fault::Kind::partition) return {partition(fault)};
  if (fault.kind == Fault::Kind::command) {
    fault.name = random_.one_of(scenario_.faults.commands);
    if (const NodeSet targets = cluster_.targets(fault.name); !targets.contains(node)) fault.nodes = {some_node_of(targets, random_)};
  }
  if (fault.kind == Fault::Kind::clog) fault.amount = random_.across(1 + length / 4, length);
  if (fault.kind == Fault::Kind::hold) {
    // A connection keeps its order, so whatever follows a held packet waits too. Other connections overtake it.
    Node peer = other_than(node, NodeSet::first(reachable_));
    if (random_.chance(0.5) && cluster_.targets().contains(peer)) std::swap(fault.nodes.front(), peer);
    fault.side = NodeSet().with(peer);
    fault.amount = length;
    fault.until = at + 1 + length / 2;
  }
  return {fault};
}

std::vector<Fault> Aimer::crashes(Fault first) {
  first.kill = random_.chance(scenario_.faults.kills);
  first.torn = !first.kill && random_.chance(scenario_.faults.torn);
  // A node that is back at once meets the messages of its former life.
  const auto soon = [&] { return first.at + random_.across(1 + aims_.length / 200, 1 + aims_.length / 10); };
  std::vector<Fault> all{first};
  if (!random_.chance(aims_.together)) {
    if (random_.chance(0.3)) all.front().until = soon();
    return all;
  }
  // If all came back together, the one that knows most would bring the others up to date.
  const bool everybody = random_.chance(0.6);
  for (const Node node : cluster_.targets()) {
    if (node == first.node() || !(everybody || random_.chance(0.5))) continue;
    Fault& crash = all.emplace_back(first);
    crash.nodes = {node};
    if (random_.chance(0.8)) crash.until = soon();
  }
  return all;
}

Fault Aimer::partition(Fault fault) {
  const Node node = fault.node();
  fault.nodes.clear();
  fault.side = NodeSet().with(node);
  fault.with_clients = scenario_.nodes > 1 && random_.chance(aims_.with_clients);
  if (const Cluster::Group& group = cluster_.group_of(node); random_.chance(0.5)) {  // with a minority
    for (std::size_t more = 1; more < group.minority(); ++more) fault.side.insert(other_than(node, group.nodes()));
  }
  if (cluster_.groups().size() > 1 && random_.chance(0.3)) {
    fault.other_side = cluster_.other_role(node, random_);
    return fault;
  }
  const double shape = random_.fraction();
  if (shape < 0.3) fault.cut = Cut::one_way;
  if (shape < 0.15) fault.side = NodeSet::from_bits(NodeSet::first(reachable_).bits() & ~fault.side.bits());
  if (const Node bridge = other_than(node, NodeSet::first(reachable_)); shape > 0.85 && reachable_ > 2 && !fault.side.contains(bridge))
    fault.cut = Cut::bridge, fault.nodes = {bridge};
  return fault;
}

/// A command never overlaps itself, and only so many nodes are down at a time.
bool Aimer::may_come(const Fault& fault) const {
  NodeSet down;
  for (const Fault& other : runner_.schedule()) {
    if (other.at > fault.until || other.until <= fault.at) continue;
    if (fault.kind == Fault::Kind::command && other.name == fault.name) return false;
    if (other.kind == Fault::Kind::crash || other.kind == Fault::Kind::replace) down.insert(other.node());
  }
  if (fault.kind != Fault::Kind::crash) return true;
  const Cluster::Group& group = cluster_.group_of(fault.node());
  const std::size_t most = scenario_.faults.down_max != 0 ? scenario_.faults.down_max : std::max<std::size_t>(1, group.minority());
  return !down.contains(fault.node()) && down.intersected(group.nodes()).size() < most;
}

void Aimer::end_at(const std::vector<std::size_t>& numbers, Time at) {
  for (const std::size_t number : numbers) {
    if (runner_.schedule()[number].until <= at) continue;
    runner_.shorten(number, at);
    due_(at, number, false);
  }
}

}  // namespace clio::run
