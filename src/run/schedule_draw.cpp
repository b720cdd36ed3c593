// Draws a schedule by the clock. Each kind has a random stream of its own, so turning one on or off does not move the others.
//
// Tested by tests/store/simulation_test.cpp and server_faults_test.cpp.
#include <algorithm>

#include "src/run/fault_table.hpp"

namespace clio::run {
namespace {

class ScheduleDraw {
 public:
  ScheduleDraw(const Faults& faults, Cluster cluster, std::size_t reachable, Time duration, Random random)
      : faults_(faults), cluster_(std::move(cluster)), reachable_(reachable), duration_(duration), random_(random) {}

  std::vector<Fault> schedule(bool managed) {
    for (const Kind kind : recurring_kinds(faults_, managed)) draw(type_of(kind));
    for (const std::string& name : faults_.commands) draw_command(name);
    const auto is_earlier = [](const Fault& one, const Fault& other) { return one.at < other.at; };
    std::stable_sort(down_.begin(), down_.end(), is_earlier);
    for (const Fault& fault : within_minority(down_)) schedule_.push_back(fault);
    std::stable_sort(schedule_.begin(), schedule_.end(), is_earlier);
    return std::move(schedule_);
  }

 private:
  using Kind = Fault::Kind;
  static constexpr std::uint64_t kStreamOfOutages = 10, kStreamOfCompany = 14, kStreamOfClients = 15;

  /// Calls `happen` with each fault of the type. The fault has only its kind and its beginning.
  template <class Happen>
  void now_and_then(const FaultType& type, Random& random, Happen happen) const {
    const Time every = faults_.*type.pace.every;
    if (every <= 0) return;
    Time first = random.waiting(every);
    // A swarm's world meets each of its kinds. Its operations may be over after a third of the duration.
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
      (fault.kind == Kind::crash || fault.kind == Kind::replace ? down_ : schedule_).push_back(fault);
      if (fault.kind == Kind::crash && company.chance(faults_.together)) take_others_along(fault, company);
    });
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
      for (std::size_t i = 0; group.takes_faults() && i < std::max<std::size_t>(group.minority(), 1); ++i)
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

  /// By default at most a minority is down at a time, so that what a majority holds is never lost for good.
  [[nodiscard]] std::vector<Fault> within_minority(const std::vector<Fault>& down) const {
    std::vector<Fault> kept;
    for (const Fault& fault : down) {
      const Cluster::Group& group = cluster_.group_of(fault.node());
      const std::size_t minority = std::max<std::size_t>(group.minority(), cluster_.has_roles() ? 1 : 0);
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
  std::vector<Fault> schedule_;
  std::vector<Fault> down_;  ///< crashes and replaced disks, of which only some are kept
};

}  // namespace

std::vector<Fault> draw_schedule(const Faults& faults, std::size_t nodes, std::size_t reachable, bool managed, Time duration, Random random,
                                 const Roles& roles) {
  return ScheduleDraw(faults, {nodes, roles}, reachable, duration, random).schedule(managed);
}

}  // namespace clio::run
