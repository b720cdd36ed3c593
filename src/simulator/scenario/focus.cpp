// Rounds look for bugs in changes of leader. An application has other bugs: a connection that is never opened again, two requests that
// overtake each other, or a lease that runs out between two steps. A mix of faults hides these, so most of its profiles have one focus.
//
// Leases and limits on retries are set in seconds, whatever a failover takes. So the lengths here are not only multiples of the scale.
//
// Tested by tests/testing/search/focus_test.cpp, and measured by tests/testing/search/find_bugs.py.
#include "src/simulator/scenario/focus.hpp"

#include <algorithm>
#include <array>

#include "src/simulator/scenario/deal.hpp"
#include "src/simulator/scenario/faults.hpp"

namespace clio::run {
namespace {

using FocusTurns = std::array<std::optional<Focus::Kind>, 8>;
// The other seeds are those to which fault_profile.cpp deals out all kinds of fault. Its rounds take every second of the last turns.
constexpr FocusTurns kTurnsOfCluster{Focus::Kind::after_answers, std::nullopt, Focus::Kind::outage,        Focus::Kind::slow_links,
                                     Focus::Kind::cut_clients,   std::nullopt, Focus::Kind::after_answers, Focus::Kind::outage};
constexpr FocusTurns kTurnsOfOneServer{std::nullopt,        std::nullopt, std::nullopt,           std::nullopt, Focus::Kind::cut_clients,
                                       Focus::Kind::outage, std::nullopt, Focus::Kind::slow_links};
// Most leases, sessions and limits on retries end within this time.
constexpr Time kLongLease = 45 * kSecond;

std::vector<Fault::Kind> allowed_among(std::vector<Fault::Kind> kinds, const Swarm& swarm) {
  std::erase_if(kinds, [&](Fault::Kind kind) { return !swarm.allows(name_of(kind)); });
  return kinds;
}

/// The roles take turns. Most outages are crashes, because only then are connections refused.
std::optional<Focus> focus_on_outage(const Swarm& swarm, const Cluster& cluster, std::uint64_t turn, Random& random) {
  const std::vector<Fault::Kind> kinds = allowed_among({Fault::Kind::crash, Fault::Kind::partition, Fault::Kind::pause}, swarm);
  if (kinds.empty()) return std::nullopt;
  std::vector<NodeSet> roles;
  for (const Cluster::Group& group : cluster.groups()) {
    if (group.takes_faults()) roles.push_back(group.nodes());
  }
  Focus focus{.kind = Focus::Kind::outage,
              .by = {random.chance(0.7) ? kinds.front() : random.one_of(kinds)},
              .nodes = roles[dealt("outage", turn, roles.size())],
              .length = std::max(5 * swarm.scale, random.across(kLongLease / 4, kLongLease))};
  // Without roles, the nodes may still do different jobs.
  if (cluster.groups().size() == 1 && (focus.by.front() != Fault::Kind::crash || random.chance(0.5)))
    focus.nodes = NodeSet().with(some_node_of(focus.nodes, random));
  focus.run_length = 3 * focus.length;
  return focus;
}

/// Short faults can be many, and only long ones outlast every lease. So profiles take turns.
Time length_of_lease(const Swarm& swarm, std::uint64_t turn, Random& random) {
  const bool is_long = dealt("lease", turn, 3) == 0;
  return std::max(2 * swarm.scale, is_long ? random.across(kLongLease / 3, kLongLease) : random.across(kLongLease / 15, kLongLease / 5));
}

}  // namespace

std::optional<Focus> focus_of(const Swarm& swarm, const Cluster& cluster, std::uint64_t seed) {
  // A focus must not override what the list sets.
  if (!swarm.has_rare_rounds() || swarm.has_fixed_pace() || swarm.has_fixed_length() || cluster.targets().empty()) return std::nullopt;
  const bool is_one_server = cluster.groups().size() == 1 && cluster.groups().front().size == 1;
  const FocusTurns& turns = is_one_server ? kTurnsOfOneServer : kTurnsOfCluster;
  const std::optional<Focus::Kind> kind = turns.at((seed - 1) % turns.size());
  if (!kind) return std::nullopt;
  const std::uint64_t turn = (seed - 1) / (turns.size() / 2);
  Random random = Random(seed).fork(kProfile).fork(hash_of("focus"));
  if (*kind == Focus::Kind::outage) return focus_on_outage(swarm, cluster, turn, random);

  Focus focus{.kind = *kind, .has_busy_key = true};
  if (*kind == Focus::Kind::slow_links) {
    // A race needs one client to finish an operation while a message of another is late. So clients wait less than that message.
    focus.length = random.across(1 + swarm.slowest_sync() / 4, swarm.slowest_sync());
    focus.run_length = 50 * focus.length;
    return swarm.allows("clog") && !swarm.fixed.contains("clog_delay") ? std::optional(focus) : std::nullopt;
  }
  focus.length = length_of_lease(swarm, turn, random);
  if (*kind == Focus::Kind::cut_clients) {
    focus.length /= 2;  // it is a mean
    focus.run_length = 8 * focus.length;
    focus.has_busy_key = random.chance(0.5);
    return swarm.allows("partition") && swarm.allows("with-clients") && !swarm.fixed.contains("with_clients") ? std::optional(focus)
                                                                                                              : std::nullopt;
  }
  // A crash needs no lease to run out, so there can be many. Under down_max, a store may need longer between them.
  if (turn % 3 == 1 && swarm.allows("crash") && !swarm.fixed.contains("down_max")) {
    focus.by = {Fault::Kind::crash};
    focus.length = std::max(swarm.scale, kLongLease / 10);
  } else {
    focus.by = {Fault::Kind::pause};
    if (swarm.allows("partition")) focus.by.insert(focus.by.end(), 2, Fault::Kind::hold);
  }
  focus.by = allowed_among(focus.by, swarm);
  focus.run_length = std::max(5 * focus.length, 2 * kLongLease);
  return focus.by.empty() ? std::nullopt : std::optional(focus);
}

void add_focus(Faults& faults, const Focus& focus) {
  faults.focus = focus;
  faults.clock_every = faults.slow_sync = 0;
  // Commands may take nodes down too, and only the schedule keeps count of those.
  if (focus.kind == Focus::Kind::outage || focus.kind == Focus::Kind::slow_links || focus.by == std::vector{Fault::Kind::crash})
    faults.commands.clear();
  faults.command_every = std::max(faults.command_every, focus.run_length / 10);
  if (focus.kind == Focus::Kind::cut_clients) {
    faults.partition_for = focus.length;
    faults.partition_every = 3 * focus.length / 2;
  }
  faults.with_clients = 1;
}

}  // namespace clio::run
