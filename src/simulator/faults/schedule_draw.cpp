// Draws a schedule by the clock. Each kind has a random stream of its own, so turning one on or off does not move the others.
//
// Tested by tests/store/simulation_test.cpp and server_faults_test.cpp.
#include <algorithm>

#include "src/simulator/scenario/fault_table.hpp"

namespace clio::run {
namespace {

class ScheduleDraw {
 public:
  ScheduleDraw(const Faults& faults, Cluster cluster, std::size_t reachable, Time duration, Random random, const Changes& changes)
      : faults_(faults), cluster_(std::move(cluster)), reachable_(reachable), duration_(duration), random_(random), changes_(changes) {}

  std::vector<Fault> schedule(bool managed) {
    for (const Kind kind : recurring_kinds(faults_, managed)) draw(type_of(kind));
    if (faults_.focus && faults_.focus->kind == Focus::Kind::outage) draw_outage(*faults_.focus);
    if (faults_.focus && faults_.focus->kind == Focus::Kind::slow_links) draw_slow_links(*faults_.focus);
    bool upgrades = false;
    for (const std::string& name : faults_.rounds ? std::vector<std::string>() : faults_.commands) {
      if (!changes_.are_named(name))
        draw_command(name);
      else if (name == kMembersName)
        draw_members();
      else
        draw_stops_for_upgrade(), upgrades = true;
    }
    const auto is_earlier = [](const Fault& one, const Fault& other) { return one.at < other.at; };
    std::ranges::stable_sort(down_, is_earlier);
    std::vector<Fault> down = within_minority(down_);
    const std::size_t nodes = cluster_.groups().back().first + cluster_.groups().back().size;
    Random lost = random_.fork(kStreamOfLostMessages);
    for (Fault& fault : down) {
      if (fault.kind == Kind::crash) fault.lost_to = draw_lost_to(faults_, fault, nodes, lost);
    }
    for (const Fault& fault : upgrades ? with_versions(down) : down) schedule_.push_back(fault);
    std::ranges::stable_sort(schedule_, is_earlier);
    return std::move(schedule_);
  }

 private:
  using Kind = Fault::Kind;
  static constexpr std::uint64_t kStreamOfOutages = 10, kStreamOfCompany = 14, kStreamOfClients = 15, kStreamOfMoves = 18;
  static constexpr std::uint64_t kStreamOfLostMessages = 19;

  /// Calls `happen` with each fault of the type. The fault has only its kind and its beginning.
  template <class Happen>
  void now_and_then(const FaultType& type, Random& random, Happen happen) const {
    const Time every = faults_.*type.pace.every;
    if (every <= 0) return;
    Time first = random.waiting(every);
    // A swarm's profile meets each of its kinds. Its operations may be over after a third of the duration.
    if (faults_.swarm) first %= 1 + duration_ / 9;
    for (Time at = faults_.calm + first; at < duration_; at += 1 + random.waiting(every))
      happen(Fault{.kind = type.kind.value_or(Kind::command), .at = at});
  }

  [[nodiscard]] Time end_of(const Fault& fault, Random& random) const {
    const auto length = type_of(fault.kind).pace.length;
    if (length == nullptr) return fault.at + 1;
    const Time mean = faults_.*length;
    return std::min(duration_, fault.at + 1 + mean / 4 + random.waiting(mean * 3 / 4));
  }

  [[nodiscard]] Node some_node(Random& random) const { return some_node_of(cluster_.targets(), random); }

  void draw(const FaultType& type) {
    Random random = random_.fork(type.pace.stream), outages = random_.fork(kStreamOfOutages);
    Random company = random_.fork(kStreamOfCompany);
    if (type.kind == Kind::partition) return draw_partitions(type, random);
    if (type.kind == Kind::corrupt) return draw_damage(type, random);
    Time over = 0;
    now_and_then(type, random, [&](Fault fault) {
      fault.until = end_of(fault, random);
      fault.nodes = {some_node(random)};
      if (type.pace.amount != nullptr) fault.amount = faults_.*type.pace.amount;
      if (fault.kind == Kind::clock) fault.amount = clock_jump(random);
      if (fault.kind == Kind::crash) {
        const bool torn = random.chance(faults_.torn);
        fault.kill = outages.chance(faults_.kills);
        fault.in_sync = outages.chance(faults_.in_sync);
        fault.torn = !fault.kill && (torn || fault.in_sync);
      }
      if (fault.kind == Kind::leave && fault.at < over) return;  // one at a time
      over = fault.until;
      (fault.kind == Kind::crash || fault.kind == Kind::replace || fault.kind == Kind::restart ? down_ : schedule_).push_back(fault);
      if (fault.kind == Kind::crash && company.chance(faults_.together)) take_others_along(fault, company);
    });
  }

  /// It comes early, so that most of the run shows whether everybody has resumed.
  void draw_outage(const Focus& focus) {
    const Time length = 1 + std::min(focus.length, duration_ / 3);
    Random random = random_.fork(kStreamOfOutages);
    Fault fault{.kind = focus.by.front(), .at = random.between(length / 5, length / 2)};
    fault.until = fault.at + length;
    fault.kill = fault.kind == Kind::crash && random.chance(faults_.kills);
    if (fault.kind == Kind::partition) {
      fault.side = focus.nodes;
      return schedule_.push_back(fault);
    }
    for (const Node node : focus.nodes) (fault.kind == Kind::crash ? down_ : schedule_).emplace_back(fault).nodes = {node};
  }

  /// If all links were slow, nobody would overtake anybody. So one node is slow at a time, and mostly one that has others of its role.
  void draw_slow_links(const Focus& focus) {
    constexpr Time kClogsMax = 100;
    Random random = random_.fork(kStreamOfOutages);
    const Time length = 1 + std::max(focus.run_length / 3, duration_ / kClogsMax);
    for (Time at = 0; at < duration_; at += length) {
      const Node first = some_node(random), node = cluster_.group_of(first).size > 1 ? first : some_node(random);
      schedule_.push_back(
          {.kind = Kind::clog, .at = at, .until = std::min(duration_, at + length), .nodes = {node}, .amount = focus.length});
    }
  }

  /// Most are back sooner. If all came back together, the one that knows most would bring the others up to date.
  void take_others_along(const Fault& first, Random& random) {
    const bool everybody = random.chance(0.6);
    for (const Node node : cluster_.targets().without(first.node())) {
      if (!everybody && random.chance(0.5)) continue;
      Fault& crash = down_.emplace_back(first);
      crash.nodes = {node};
      if (random.chance(0.8)) crash.until = first.at + random.across(1 + (first.until - first.at) / 100, (first.until - first.at) / 4);
    }
  }

  [[nodiscard]] Time clock_jump(Random& random) const {
    const Time amount = random.between(faults_.clock_jump - faults_.clock_jump / 10 * 9, faults_.clock_jump);
    return random.chance(0.5) ? -amount : amount;
  }

  /// A part of `all` that is neither empty nor the whole.
  [[nodiscard]] static NodeSet part_of(NodeSet all, Random& random) {
    NodeSet part;
    while (part.empty() || part == all) part = NodeSet::from_bits(random.next()).intersected(all);
    return part;
  }

  void draw_partitions(const FaultType& type, Random& random) {
    if (reachable_ < 2) return;
    Random clients = random_.fork(kStreamOfClients);
    now_and_then(type, random, [&](Fault fault) {
      fault.until = end_of(fault, random);
      fault.cut = static_cast<Cut>(random.below(5));
      fault.side = part_of(NodeSet::first(reachable_), random);
      fault.nodes = {node_at(random.below(reachable_))};
      fault.amount = 5 * kMillisecond + random.waiting(20 * kMillisecond);
      fault.with_clients = clients.chance(faults_.with_clients);
      if (cluster_.groups().size() > 1) cut_along_roles(fault, random);
      schedule_.push_back(fault);
    });
  }

  /// A third of the partitions keep their side, and the others cut off some or all nodes of one role. Half of those cut them off from
  /// only one other role, as when a database loses its coordinator but not its clients or replicas.
  void cut_along_roles(Fault& fault, Random& random) const {
    const std::uint64_t shape = random.below(3);
    if (fault.cut == Cut::ring) fault.cut = Cut::symmetric;
    fault.side = fault.side.intersected(cluster_.targets());
    if (shape == 0 && !fault.side.empty()) return;
    const Node node = some_node(random);
    const NodeSet role = cluster_.group_of(node).nodes();
    fault.side = role.size() == 1 || random.chance(0.25) ? role : part_of(role, random);
    if (shape == 2 && fault.cut != Cut::bridge) fault.other_side = cluster_.other_role(node, random);
  }

  /// Damage stays, so it always hits the same minority.
  void draw_damage(const FaultType& type, Random& random) {
    std::vector<Node> damaged;
    for (const Cluster::Group& group : cluster_.groups()) {
      const std::size_t first = random.below(group.size);
      for (std::size_t i = 0; group.takes_faults() && i < std::max<std::size_t>(changes_.members.minority_of(group), 1); ++i)
        damaged.push_back(group.node(first + i));
    }
    now_and_then(type, random, [&](Fault fault) {
      fault.until = end_of(fault, random);
      fault.nodes = {damaged[random.below(damaged.size())]};
      fault.sector = random.chance(0.5);
      schedule_.push_back(fault);
    });
  }

  /// A command never overlaps itself.
  void draw_command(const std::string& name) {
    Random random = random_.fork(hash_of(name));
    Time over = 0;
    now_and_then(type_of(Kind::command), random, [&](Fault fault) {
      if (fault.at < over) return;
      fault.until = over = end_of(fault, random);
      fault.nodes = {some_node_of(cluster_.targets(name), random)};
      fault.name = name;
      schedule_.push_back(fault);
    });
  }

  /// What comes of a change shows only in the run, which leaves out those that are not allowed then.
  void draw_members() {
    Random random = random_.fork(hash_of(kMembersName));
    now_and_then(type_of(Kind::command), random, [&](const Fault& fault) {
      const Node node = some_node_of(changes_.members.nodes(), random);
      const Time back = end_of(fault, random);
      schedule_.push_back({.kind = Kind::remove, .at = fault.at, .until = fault.at + 1, .nodes = {node}});
      if (back < duration_) schedule_.push_back({.kind = Kind::add, .at = back, .until = back + 1, .nodes = {node}});
    });
  }

  /// The nodes take turns. with_versions() decides which way each goes.
  void draw_stops_for_upgrade() {
    Random random = random_.fork(hash_of(kVersionsName));
    const NodeSet nodes = changes_.versions.nodes();
    const auto rest = [&] { return 1 + faults_.command_every / 2 + random.waiting(faults_.command_every / 2); };
    std::size_t turn = random.below(nodes.size());
    for (Time at = faults_.calm + rest(), until = 0; faults_.command_every > 0 && at < duration_; at = until + rest()) {
      until = std::min(duration_, at + random.across(1 + faults_.command_for / 20, faults_.command_for / 2));
      for (const Node node : faults_.upgrades_at_once ? nodes : NodeSet().with(nodes.at(turn++ % nodes.size())))
        down_.push_back({.kind = Kind::upgrade, .at = at, .until = until, .nodes = {node}});
    }
  }

  /// Those stops move their node if they may, and so do half of the other restarts.
  [[nodiscard]] std::vector<Fault> with_versions(const std::vector<Fault>& down) const {
    Random random = random_.fork(kStreamOfMoves);
    const Time lingers_until =
        faults_.upgrades_at_once || random.chance(0.3) ? 0 : faults_.calm + random.across(1 + duration_ / 30, duration_ / 6);
    Versions versions = changes_.versions;
    std::vector<Fault> all;
    Time all_started = 0;
    for (const Fault& fault : down) {
      const bool is_for_upgrade = fault.kind == Kind::upgrade, lingers = fault.at < lingers_until;
      if (!is_for_upgrade) all.push_back(fault);
      if (!lingers && fault.at > all_started && versions.why_not(Kind::finalize).empty()) {
        versions.finalized(versions.begin(Kind::finalize));
        all.push_back({.kind = Kind::finalize, .at = fault.at, .until = fault.at + 1});
        continue;
      }
      const std::optional<Kind> move =
          is_for_upgrade || random.chance(0.5) ? versions.some_move(fault.node(), lingers, random) : std::nullopt;
      if (!move) continue;
      versions.begin(*move, fault.node());
      versions.started(fault.node());
      all_started = std::max(all_started, fault.until);
      all.push_back({.kind = *move, .at = is_for_upgrade ? fault.at : fault.until - 1, .until = fault.until, .nodes = fault.nodes});
    }
    return all;
  }

  /// By default at most a minority is down at a time, so that what a majority holds is never lost for good.
  [[nodiscard]] std::vector<Fault> within_minority(const std::vector<Fault>& down) const {
    std::vector<Fault> kept;
    for (const Fault& fault : down) {
      const Cluster::Group& group = cluster_.group_of(fault.node());
      const bool may_be_small = cluster_.has_roles() || !changes_.members.nodes().empty();
      const std::size_t minority = std::max<std::size_t>(changes_.members.minority_of(group), may_be_small ? 1 : 0);
      NodeSet at_once = NodeSet().with(fault.node());
      bool twice = false;
      for (const Fault& other : kept) {
        const bool over = other.until < fault.at;
        // A partition may keep the first new disk from being brought up to date.
        const bool both_lose_disks = fault.kind == Kind::replace && other.kind == Kind::replace;
        if (over && !both_lose_disks) continue;
        twice = twice || (!over && other.node() == fault.node());
        at_once.insert(other.node());
      }
      if (!twice && at_once.intersected(group.nodes()).size() <= (faults_.down_max != 0 ? faults_.down_max : minority))
        kept.push_back(fault);
    }
    return kept;
  }

  const Faults& faults_;
  const Cluster cluster_;
  const std::size_t reachable_;
  const Time duration_;
  const Random random_;
  const Changes& changes_;
  std::vector<Fault> schedule_;
  std::vector<Fault> down_;  ///< the faults that take a node down, of which only some are kept
};

}  // namespace

std::vector<Fault> draw_schedule(const Faults& faults, std::size_t nodes, std::size_t reachable, bool managed, Time duration, Random random,
                                 const Roles& roles, const Changes& changes) {
  return ScheduleDraw(faults, {nodes, roles}, reachable, duration, random, changes).schedule(managed);
}

}  // namespace clio::run
