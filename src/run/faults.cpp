#include "src/run/faults.hpp"

#include <algorithm>
#include <array>
#include <type_traits>
#include <variant>

#include "checker/support/number_text.hpp"
#include "src/text/commas.hpp"
#include "src/text/joined.hpp"

namespace clio::run {
namespace {

struct Named {
  std::string_view name;
  void (*turn_on)(Faults&);
};

constexpr std::array kNamed{
    Named{"delay", [](Faults& f) { f.delay_mean = 3 * kMillisecond; }},
    Named{"loss", [](Faults& f) { f.loss = 0.02; }},
    Named{"duplication", [](Faults& f) { f.duplication = 0.02; }},
    Named{"reordering", [](Faults& f) { f.reordering = 0.05; }},
    Named{"partition", [](Faults& f) { f.partition_every = 500 * kMillisecond; }},
    Named{"clog", [](Faults& f) { f.clog_every = 700 * kMillisecond; }},
    Named{"crash", [](Faults& f) { f.crash_every = 500 * kMillisecond; }},
    Named{"pause", [](Faults& f) { f.pause_every = 600 * kMillisecond; }},
    Named{"slow", [](Faults& f) { f.slow_every = 800 * kMillisecond; }},
    Named{"replace", [](Faults& f) { f.replace_every = 1200 * kMillisecond; }},
    Named{"leave", [](Faults& f) { f.leave_every = 900 * kMillisecond; }},
    Named{"clock", [](Faults& f) { f.skew_max = 50 * kMillisecond, f.drift_ppm = 5000; }},
    Named{"disk", [](Faults& f) { f.sync = 500, f.torn = 0.5; }},
};

/// The members of Faults by name, each a whole number or a ratio.
struct Member {
  std::string_view name;
  std::variant<Time Faults::*, double Faults::*, std::uint32_t Faults::*> member;
  bool only_for_servers = false;
};
constexpr std::array kMembers{
    Member{"delay_min", &Faults::delay_min},
    Member{"delay_mean", &Faults::delay_mean},
    Member{"far_min", &Faults::far_min},
    Member{"far_mean", &Faults::far_mean},
    Member{"lag", &Faults::lag},
    Member{"loss", &Faults::loss},
    Member{"duplication", &Faults::duplication},
    Member{"reordering", &Faults::reordering},
    Member{"reordering_max", &Faults::reordering_max},
    Member{"partition_every", &Faults::partition_every},
    Member{"partition_for", &Faults::partition_for},
    Member{"clog_every", &Faults::clog_every},
    Member{"clog_for", &Faults::clog_for},
    Member{"clog_delay", &Faults::clog_delay},
    Member{"crash_every", &Faults::crash_every},
    Member{"crash_for", &Faults::crash_for},
    Member{"pause_every", &Faults::pause_every},
    Member{"pause_for", &Faults::pause_for},
    Member{"slow_every", &Faults::slow_every},
    Member{"slow_for", &Faults::slow_for},
    Member{"slow_step", &Faults::slow_step},
    Member{"replace_every", &Faults::replace_every},
    Member{"replace_for", &Faults::replace_for},
    Member{"leave_every", &Faults::leave_every},
    Member{"leave_for", &Faults::leave_for},
    Member{"skew_max", &Faults::skew_max},
    Member{"drift_ppm", &Faults::drift_ppm},
    Member{"sync", &Faults::sync},
    Member{"slow_sync", &Faults::slow_sync},
    Member{"torn", &Faults::torn},
    Member{"reset_every", &Faults::reset_every, true},
    Member{"clock_every", &Faults::clock_every, true},
    Member{"clock_for", &Faults::clock_for, true},
    Member{"clock_jump", &Faults::clock_jump, true},
    Member{"down_max", &Faults::down_max},
    Member{"forgets", &Faults::forgets, true},
    Member{"kills", &Faults::kills, true},
    Member{"in_sync", &Faults::in_sync, true},
    Member{"garbage", &Faults::garbage, true},
    Member{"split", &Faults::split, true},
    Member{"corrupt_every", &Faults::corrupt_every, true},
    Member{"corrupt_for", &Faults::corrupt_for, true},
    Member{"io_error_every", &Faults::io_error_every, true},
    Member{"io_error_for", &Faults::io_error_for, true},
    Member{"full_every", &Faults::full_every, true},
    Member{"full_for", &Faults::full_for, true},
    Member{"command_every", &Faults::command_every, true},
    Member{"command_for", &Faults::command_for, true},
};

/// "name=value": sets a member. False where there is no such member, the value is no number of its type, negative, or a ratio above 1.
bool set_member(Faults& faults, std::string_view item) {
  const std::size_t equals = item.find('=');
  if (equals == std::string_view::npos) return false;
  const std::string_view name = item.substr(0, equals), text = item.substr(equals + 1);
  const auto member = std::find_if(kMembers.begin(), kMembers.end(), [&](const Member& one) { return one.name == name; });
  if (member == kMembers.end()) return false;
  return std::visit(
      [&](auto pointer) {
        auto value = faults.*pointer;
        if (!read_number_text(text, value) || value < 0) return false;
        if (std::is_floating_point_v<decltype(value)> && !(value <= 1)) return false;
        faults.*pointer = value;
        return true;
      },
      member->member);
}

/// The moments at which something that happens about every `every` happens.
template <class Happen>
void now_and_then(Time every, Time duration, Random& random, Happen happen) {
  if (every <= 0) return;
  for (Time at = random.waiting(every); at < duration; at += 1 + random.waiting(every)) happen(at);
}

Time end_of(Time at, Time mean, Time duration, Random& random) { return std::min(duration, at + 1 + mean / 4 + random.waiting(mean * 3 / 4)); }

/// A non-empty proper part of `count` nodes.
NodeSet part_of(std::size_t count, Random& random) {
  const std::uint64_t all = NodeSet::first(count).bits();
  std::uint64_t bits = 0;
  do bits = random.next() & all;
  while (bits == 0 || bits == all);
  return NodeSet::from_bits(bits);
}

}  // namespace

std::vector<std::string_view> fault_names() {
  std::vector<std::string_view> names;
  for (const Named& named : kNamed) names.push_back(named.name);
  return names;
}

bool set_faults(Faults& faults, std::string_view list, std::string* unknown) {
  for (const std::string& name : split_at_commas(list)) {
    const auto named = std::find_if(kNamed.begin(), kNamed.end(), [&](const Named& one) { return one.name == name; });
    if (name == "all") {
      for (const Named& one : kNamed) one.turn_on(faults);
    } else if (named != kNamed.end()) {
      named->turn_on(faults);
    } else if (!set_member(faults, name)) {
      if (unknown != nullptr) *unknown = name;
      return false;
    }
  }
  return true;
}

std::optional<Faults> faults_named(std::string_view list, std::string* unknown) {
  Faults faults;
  return list == "none" || set_faults(faults, list, unknown) ? std::optional(faults) : std::nullopt;
}

Result<Faults, std::string> swarm_of_store(std::string_view list, bool simulated) {
  std::vector<Swarm::Kind> kinds;
  for (const Named& named : kNamed) kinds.push_back({std::string(named.name), std::string(named.name)});
  Result<Swarm, std::string> swarm = swarm_named(list, simulated ? with_aims(kinds) : kinds);
  if (!swarm) return Unexpected(swarm.error());
  Faults faults;
  if (std::string unknown; !swarm->fixed.empty() && !set_faults(faults, swarm->fixed, &unknown))
    return Unexpected("found \"" + unknown + "\"; expected a member with a value, such as down_max=1");
  faults.swarm = std::move(swarm).value();
  return faults;
}

Time slow_sync_of(const Faults& faults, std::uint64_t seed, Node node) {
  if (faults.slow_sync == 0) return faults.sync;
  return std::max(faults.sync, Random(seed).fork(kWorld).fork(index(node)).across(1 + faults.slow_sync / 4, faults.slow_sync));
}

std::string text_of(const Faults& faults) {
  if (faults.swarm) return faults.swarm->text();
  const Faults usual;
  std::string text = joined(faults.commands, ",");
  for (const Member& one : kMembers) {
    std::visit(
        [&](auto pointer) {
          if (faults.*pointer == usual.*pointer) return;
          if (!text.empty()) text += ',';
          (text += one.name) += "=" + number_as_text(faults.*pointer);
        },
        one.member);
  }
  return text.empty() ? "none" : text;
}

std::string_view member_only_for_servers(const Faults& faults) {
  for (const Member& one : kMembers) {
    if (one.only_for_servers && std::visit([&](auto pointer) { return faults.*pointer != Faults().*pointer; }, one.member)) return one.name;
  }
  return {};
}

std::vector<Fault::Kind> recurring_kinds(const Faults& faults, bool managed) {
  using Kind = Fault::Kind;
  std::vector<Kind> kinds;
  for (const auto& [kind, every] : {std::pair{Kind::partition, faults.partition_every}, {Kind::clog, faults.clog_every}, {Kind::crash, faults.crash_every},
                                    {Kind::pause, faults.pause_every}, {Kind::slow, faults.slow_every}, {Kind::reset, faults.reset_every}, {Kind::clock, faults.clock_every},
                                    {Kind::replace, managed ? faults.replace_every : 0}, {Kind::leave, managed ? faults.leave_every : 0},
                                    {Kind::corrupt, faults.corrupt_every}, {Kind::io_error, faults.io_error_every}, {Kind::full, faults.full_every}}) {
    if (every > 0) kinds.push_back(kind);
  }
  return kinds;
}

std::vector<Fault> draw_schedule(const Faults& faults, std::size_t nodes, std::size_t reachable, bool managed, Time duration, Random random) {
  std::vector<Fault> schedule;
  using Kind = Fault::Kind;
  const auto some_node = [&](Random& r) { return node_at(r.below(nodes)); };

  // Each kind draws from a stream of its own: turning one kind on or off does not move the others.
  Random partitions = random.fork(1), clogs = random.fork(2), crashes = random.fork(3), pauses = random.fork(4), slows = random.fork(5),
         replacements = random.fork(6), leaves = random.fork(7), resets = random.fork(8), jumps = random.fork(9), outages = random.fork(10),
         damages = random.fork(11), errors = random.fork(12), fills = random.fork(13);
  now_and_then(faults.partition_every, duration, partitions, [&](Time at) {
    if (reachable < 2) return;
    Fault fault{.kind = Kind::partition, .at = at, .until = end_of(at, faults.partition_for, duration, partitions)};
    fault.cut = static_cast<Cut>(partitions.below(5));
    fault.side = part_of(reachable, partitions);
    fault.nodes = {node_at(partitions.below(reachable))};
    fault.amount = 5 * kMillisecond + partitions.waiting(20 * kMillisecond);
    schedule.push_back(fault);
  });
  now_and_then(faults.clog_every, duration, clogs, [&](Time at) {
    schedule.push_back({.kind = Kind::clog, .at = at, .until = end_of(at, faults.clog_for, duration, clogs), .nodes = {some_node(clogs)}, .amount = faults.clog_delay});
  });
  now_and_then(faults.pause_every, duration, pauses, [&](Time at) {
    schedule.push_back({.kind = Kind::pause, .at = at, .until = end_of(at, faults.pause_for, duration, pauses), .nodes = {some_node(pauses)}});
  });
  now_and_then(faults.slow_every, duration, slows, [&](Time at) {
    schedule.push_back({.kind = Kind::slow, .at = at, .until = end_of(at, faults.slow_for, duration, slows), .nodes = {some_node(slows)}, .amount = faults.slow_step});
  });
  now_and_then(faults.reset_every, duration, resets, [&](Time at) {
    schedule.push_back({.kind = Kind::reset, .at = at, .until = at + 1, .nodes = {some_node(resets)}});
  });
  now_and_then(faults.clock_every, duration, jumps, [&](Time at) {
    Fault fault{.kind = Kind::clock, .at = at, .until = end_of(at, faults.clock_for, duration, jumps), .nodes = {some_node(jumps)}};
    fault.amount = jumps.between(faults.clock_jump - faults.clock_jump / 10 * 9, faults.clock_jump);
    if (jumps.chance(0.5)) fault.amount = -fault.amount;
    schedule.push_back(fault);
  });

  const std::size_t first_damaged = damages.below(nodes), minority = std::max<std::size_t>((nodes - 1) / 2, 1);
  now_and_then(faults.corrupt_every, duration, damages, [&](Time at) {
    schedule.push_back({.kind = Kind::corrupt, .at = at, .until = end_of(at, faults.corrupt_for, duration, damages),
                        .nodes = {node_at((first_damaged + damages.below(minority)) % nodes)}, .sector = damages.chance(0.5)});
  });
  now_and_then(faults.io_error_every, duration, errors, [&](Time at) {
    schedule.push_back({.kind = Kind::io_error, .at = at, .until = end_of(at, faults.io_error_for, duration, errors), .nodes = {some_node(errors)}});
  });
  now_and_then(faults.full_every, duration, fills, [&](Time at) {
    schedule.push_back({.kind = Kind::full, .at = at, .until = end_of(at, faults.full_for, duration, fills), .nodes = {some_node(fills)}});
  });

  for (const std::string& name : faults.commands) {  // the same one never overlaps itself
    Random commands = random.fork(hash_of(name));
    Time over = 0;
    now_and_then(faults.command_every, duration, commands, [&](Time at) {
      if (at < over) return;
      over = end_of(at, faults.command_for, duration, commands);
      schedule.push_back({.kind = Kind::command, .at = at, .until = over, .nodes = {some_node(commands)}, .name = name});
    });
  }

  if (managed) {  // one at a time
    Time over = 0;
    now_and_then(faults.leave_every, duration, leaves, [&](Time at) {
      const Fault fault{.kind = Kind::leave, .at = at, .until = end_of(at, faults.leave_for, duration, leaves), .nodes = {some_node(leaves)}};
      if (at < over) return;
      over = fault.until;
      schedule.push_back(fault);
    });
  }

  // Who is down: by default at most a minority at a time, so that what a majority holds is never lost for good.
  const std::size_t down_max = faults.down_max != 0 ? faults.down_max : (nodes - 1) / 2;
  std::vector<Fault> down;
  now_and_then(faults.crash_every, duration, crashes, [&](Time at) {
    down.push_back({.kind = Kind::crash, .at = at, .until = end_of(at, faults.crash_for, duration, crashes), .nodes = {some_node(crashes)},
                    .torn = crashes.chance(faults.torn), .kill = outages.chance(faults.kills), .in_sync = outages.chance(faults.in_sync)});
    down.back().torn = !down.back().kill && (down.back().torn || down.back().in_sync);
  });
  if (managed) {
    now_and_then(faults.replace_every, duration, replacements, [&](Time at) {
      down.push_back({.kind = Kind::replace, .at = at, .until = end_of(at, faults.replace_for, duration, replacements), .nodes = {some_node(replacements)}});
    });
  }
  std::stable_sort(down.begin(), down.end(), [](const Fault& a, const Fault& b) { return a.at < b.at; });
  std::vector<Fault> kept;
  for (const Fault& fault : down) {
    NodeSet at_once = NodeSet().with(fault.node());
    bool twice = false;
    for (const Fault& other : kept) {
      const bool over = other.until < fault.at;
      const bool both_lose_disks = fault.kind == Kind::replace && other.kind == Kind::replace;  // a partition may keep the first from being brought up to date
      if (over && !both_lose_disks) continue;
      twice = twice || (!over && other.node() == fault.node());
      at_once.insert(other.node());
    }
    if (!twice && at_once.size() <= down_max) kept.push_back(fault);
  }
  schedule.insert(schedule.end(), kept.begin(), kept.end());
  std::stable_sort(schedule.begin(), schedule.end(), [](const Fault& a, const Fault& b) { return a.at < b.at; });
  return schedule;
}

}  // namespace clio::run
