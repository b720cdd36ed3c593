// Faults for other people's servers have the names and the schedule of the included store, at a slower pace.
//
// Tested by tests/store/server_faults_test.cpp.
#include "src/simulator/servers/server_faults.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/swarm/episodes.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

using InRealTime = run::FaultType::InRealTime;

/// The fault of servers that an item names, or whose member it sets. Null if there is none.
const run::FaultType* server_fault_of(std::string_view item) {
  const std::size_t equals = item.find('=');
  const auto is_set = [&](const run::FaultMember& member) {
    return member.name == item.substr(0, equals) && (member.subjects & run::kOfServers) != 0;
  };
  for (const run::FaultType& type : run::fault_table()) {
    if (equals == std::string_view::npos ? type.in_servers && type.name == item : std::ranges::any_of(type.members, is_set)) return &type;
  }
  return nullptr;
}

bool runtime_has(RuntimeKind runtime, const run::FaultType& type) {
  return runtime == RuntimeKind::sim || type.real_time != InRealTime::never;
}

bool is_in_swarm(RuntimeKind runtime, const run::FaultType& type) {
  return type.in_servers && !type.by_name && (runtime == RuntimeKind::sim || type.real_time == InRealTime::in_all);
}

std::string needs_simulator(std::string_view kind) { return "the \"" + std::string(kind) + "\" fault needs --runtime sim"; }

std::string no_server_fault(std::string_view item, RuntimeKind runtime, const std::vector<std::string>& own) {
  const std::size_t equals = item.find('=');
  std::string member(item.substr(0, equals));
  std::ranges::replace(member, '-', '_');
  if (server_fault_of(member + "=") != nullptr) {
    const char* const value = run::faults_named(member + "=0.5")                        ? "a fraction from 0 to 1"
                              : faults_in_microseconds(member + "=1s").ends_with("=1s") ? "a whole number"
                                                                                        : "a time such as 2s";
    return "found \"" + std::string(item) + "\"; expected " + member + "= with " + value;
  }
  if (item.starts_with('-') || run::is_word_of_swarm(item))
    return "found \"" + std::string(item) + "\", which is valid only in a fault list that has \"swarm\", such as \"swarm,-clock\"";
  std::vector<std::string_view> names;
  for (const run::FaultType& type : run::fault_table()) {
    if (type.in_servers && runtime_has(runtime, type)) names.push_back(type.name);
  }
  names.insert(names.end(), own.begin(), own.end());
  return "found \"" + std::string(item) + "\"; expected none, all, swarm, " + (runtime == RuntimeKind::sim ? "rounds, " : "") +
         joined(names, ", ") + ", or one of their parameters with a value, such as crash_for=2s";
}

/// The simulator counts nanoseconds in 64 bits, and its clocks must go forward. Precondition: a value in `item` is a number.
std::optional<std::string> too_large_to_simulate(const std::string& item) {
  constexpr double kDriftMax = 500'000, kYear = 365.0 * 24 * 3600 * run::kSecond;
  const std::size_t equals = item.find('=');
  const bool drift = item.starts_with("drift_ppm=");
  if (equals == std::string::npos || std::strtod(item.c_str() + equals + 1, nullptr) <= (drift ? kDriftMax : kYear)) return std::nullopt;
  return "found \"" + item + "\"; the simulator accepts at most " + (drift ? "500000" : "a year");
}

/// Adapts a partition that was drawn for the included store.
void fit_partition(run::Fault& fault, const run::Scenario& config) {
  // TCP hides a cut of a few milliseconds, so the period of flapping grows with the length of partitions.
  fault.amount *= std::max<run::Time>(1, config.faults.partition_for / run::Faults().partition_for);
  // A ring of three cuts nothing, and neither does a bridge that is alone on its side.
  const std::size_t nodes = config.nodes;
  const bool alone = nodes <= 2 || (fault.side.contains(fault.node()) ? fault.side.size() : nodes - fault.side.size()) == 1;
  if ((fault.cut == run::Cut::ring && nodes <= 3) || (fault.cut == run::Cut::bridge && alone)) fault.cut = run::Cut::symmetric;
  if (nodes > 2) return;
  fault.nodes.clear();
  if (nodes == 1) fault.side = run::NodeSet::first(1);
  fault.with_clients = fault.with_clients && nodes > 1;
}

/// Checks an item that is neither "all" nor a fault of the user's, and returns it as the included store reads it.
Result<std::string, std::string> item_of_store(const std::string& item, RuntimeKind runtime, const std::vector<std::string>& own) {
  const run::FaultType* const type = server_fault_of(item);
  std::string sets = type != nullptr && type->name == item ? std::string(type->in_servers.value_or("")) : item;
  if (type == nullptr || !run::faults_named(sets)) return Unexpected(no_server_fault(item, runtime, own));
  if (!runtime_has(runtime, *type)) return Unexpected(needs_simulator(type->name));
  if (runtime != RuntimeKind::sim && item.starts_with("with_clients=")) return Unexpected<std::string>("with_clients needs --runtime sim");
  if (const auto wrong = runtime == RuntimeKind::sim ? too_large_to_simulate(item) : std::nullopt) return Unexpected(*wrong);
  return sets;
}

/// A server file may define a fault of this name.
bool has_own_rounds(const std::vector<std::string>& own) { return std::ranges::contains(own, run::kRoundsName); }

Result<run::Faults, std::string> swarm_of_servers(const std::string& list, RuntimeKind runtime, const std::vector<std::string>& own) {
  const bool simulated = runtime == RuntimeKind::sim;
  const std::vector<std::string> items = split_at_commas(list);
  const auto has = [&](std::string_view item) { return std::ranges::contains(items, item); };
  std::vector<run::Swarm::Kind> kinds;
  for (const run::FaultType& type : run::fault_table()) {
    if (!type.in_servers || !runtime_has(runtime, type) || std::ranges::contains(own, type.name)) continue;
    // A store that cannot have crashes or slow disks cannot have these either.
    const bool is_unfit = (type.kind == run::Fault::Kind::restart && (has("-crash") || has("-kill"))) ||
                          (type.kind == run::Fault::Kind::stall && has("-disk"));
    kinds.push_back({std::string(type.name), std::string(*type.in_servers), is_unfit || !is_in_swarm(runtime, type)});
  }
  for (const std::string& name : own) kinds.push_back({.name = name, .own = true});
  if (simulated) kinds.push_back({"with-clients"});
  if (simulated) kinds.push_back({"hold"});
  if (simulated && !has_own_rounds(own)) kinds.push_back({run::kRoundsName});
  Result<run::Swarm, std::string> swarm = run::swarm_named(list, kinds);
  if (!swarm) return Unexpected(swarm.error());
  for (const std::string& item : swarm->fixed_items()) {
    if (const auto checked = item_of_store(item, runtime, own); !checked) return Unexpected(checked.error());
  }
  return run::Faults{.swarm = std::move(swarm).value()};
}

std::vector<std::string> unknown_names_in(std::string_view list) {
  std::vector<std::string> names;
  for (const std::string& item : split_at_commas(list)) {
    const std::string name = item.substr(item.starts_with('-') ? 1 : 0);
    if (!is_name_of_fault(name) && name != run::kRoundsName && !name.contains('=')) names.push_back(name);
  }
  return names;
}

}  // namespace

bool is_name_of_fault(std::string_view word) {
  constexpr std::string_view kOthers[] = {"none", "all", "swarm"};
  const run::FaultType* const type = run::fault_type_named(word);
  if (type != nullptr) return type->kind != run::Fault::Kind::round && !type->is_late;  // a server file may use these names
  return std::ranges::contains(kOthers, word) || (run::is_word_of_swarm(word) && word != run::kRoundsName);
}

Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime, const OwnFaultNames& own_faults) {
  if (list == "none") return run::Faults();
  const std::vector<std::string> own = own_faults ? *own_faults : unknown_names_in(list);
  if (run::names_swarm(list, !has_own_rounds(own))) return swarm_of_servers(faults_in_microseconds(list), runtime, own);
  std::vector<std::string> items, commands;
  for (const std::string& item : run::names_before_parameters(faults_in_microseconds(list))) {
    if (item == "all") {
      for (const run::FaultType& type : run::fault_table()) {
        if (is_in_swarm(runtime, type) && !type.is_late) items.emplace_back(type.in_servers.value_or(""));
      }
      commands = own;
    } else if (std::ranges::contains(own, item)) {
      if (!std::ranges::contains(commands, item)) commands.push_back(item);
    } else if (Result<std::string, std::string> sets = item_of_store(run::in_table_words(item), runtime, own)) {
      items.push_back(*sets);
    } else {
      return Unexpected(sets.error());
    }
  }
  run::Faults faults = run::faults_named(joined(items, ",")).value_or(run::Faults());
  faults.commands = std::move(commands);
  if (faults.clock_every > 0 && faults.clock_jump == 0)
    return Unexpected(
        "\"clock_every\" requires \"clock_jump\"; use the fault list \"clock,clock_every=" + std::to_string(faults.clock_every) + "\"");
  return faults;
}

std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime) {
  run::Faults of_clio = config.faults;
  of_clio.commands.clear();
  if (const auto faults = of_clio.swarm ? run::Faults() : faults_of_servers(text_of(of_clio), runtime); !faults) return faults.error();
  if (!config.schedule) return std::nullopt;
  for (const run::Fault& fault : *config.schedule) {
    const run::FaultType& type = type_of(fault.kind);
    if ((type.scheduled & run::kOfServers) == 0) return "the \"" + std::string(type.name) + "\" fault is not supported for servers";
    if (runtime == RuntimeKind::sim) continue;
    if (!runtime_has(runtime, type)) return needs_simulator(type.name);
    if (fault.torn) return "a crash with a torn write needs --runtime sim";
    if (!fault.lost_to.empty()) return "a crash that loses messages needs --runtime sim";
    if (fault.in_sync) return "a crash during a sync needs --runtime sim";
    if (fault.with_clients) return "a partition that includes clients needs --runtime sim";
    if (fault.kind == run::Fault::Kind::hold && fault.amount == 0) return "a \"hold\" fault without \"amount\" needs --runtime sim";
    if (fault.kind == run::Fault::Kind::reset && !fault.side.empty()) return "a \"reset\" fault with \"side\" needs --runtime sim";
  }
  return std::nullopt;
}

std::vector<run::Fault> schedule_of_servers(const run::Scenario& config, const run::Changes& changes) {
  if (config.schedule) {
    std::vector<run::Fault> given = *config.schedule;
    std::erase_if(given, std::mem_fn(&run::Fault::holds_thread));
    return given;
  }
  if (config.faults.episodes) return run::draw_episodes(config).schedule;
  run::Faults faults = config.faults;
  if (faults.down_max == 0 && config.nodes <= 2) faults.down_max = 1;  // a minority would be nobody
  std::vector<run::Fault> schedule = run::draw_schedule(faults, config.nodes, ends_of_network(config), /*managed=*/true, config.duration,
                                                        run::Random(config.seed).fork(run::kSchedule), config.roles, changes);
  for (run::Fault& fault : schedule) {
    if (fault.kind == run::Fault::Kind::partition) fit_partition(fault, config);
  }
  return schedule;
}

std::optional<std::string> need_of_majority(const run::Scenario& config) {
  if (!config.majority_serves) return std::nullopt;
  const run::Cluster cluster = config.cluster();
  std::size_t nodes = 0;
  for (const run::Cluster::Group& group : cluster.groups()) nodes = std::max(nodes, group.takes_faults() ? group.size : 0);
  if (nodes < 3) return cluster.has_roles() ? "at least 3 nodes in a role that faults can target" : "at least 3 nodes";
  const std::size_t clients = (nodes + 1) / 2;  // a client may know only its own node
  if (config.workload.sessions >= clients) return std::nullopt;
  return "at least " + std::to_string(clients) + " clients with " + std::to_string(nodes) + " nodes";
}

run::NodeSet minority_to_cut(const run::Scenario& config, const std::vector<run::Fault>& met) {
  const run::Cluster cluster = config.cluster();
  run::NodeSet minority;
  const auto lacks_nodes = [&](const run::Cluster::Group& group) {
    return group.takes_faults() && minority.intersected(group.nodes()).size() < group.minority();
  };
  const auto take = [&](run::Node node) {
    if (index(node) < config.nodes && lacks_nodes(cluster.group_of(node))) minority.insert(node);
  };
  for (const run::Fault& fault : met) {
    if (fault.kind == run::Fault::Kind::replace || fault.kind == run::Fault::Kind::corrupt) take(fault.node());
  }
  // Half of the time the last fault's node stays away. Else it may be needed for the majority, although it has fallen behind.
  run::Random random = run::Random(config.seed).fork(run::kMinority);
  if (!met.empty() && random.chance(0.5)) take(met.back().side.empty() ? met.back().node() : *met.back().side.begin());
  for (const run::Cluster::Group& group : cluster.groups()) {
    while (lacks_nodes(group)) take(some_node_of(group.nodes(), random));
  }
  return minority;
}

run::Network network_of_servers(const run::Scenario& config) {
  const std::size_t ends = ends_of_network(config);
  return {config.faults, ends, ends, 0, run::Random(config.seed_of_start()).fork(run::kNetwork)};
}

Runtime::Links links_of(run::Network& network, const run::Scenario& config, const std::function<run::Time()>& now) {
  Runtime::Links links;
  links.fate = [&network, now](run::Endpoint from, run::Endpoint to) { return network.fate(from, to, now()); };
  links.split = std::bind_front(&run::Network::split_at, &network);
  links.repeats_old = [&network, now](run::Node from, run::Node to, std::uint32_t nth) {
    return network.repeats_old_datagram(from, to, nth, now());
  };
  const std::size_t nodes = config.nodes;
  auto fate = links.fate;
  if (nodes > 1) {
    run::Network faultless(run::Faults(), nodes, nodes, 1, run::Random(config.seed_of_start()).fork(run::kNetwork));
    fate = [faultless](run::Endpoint from, run::Endpoint to) mutable { return faultless.fate(from, to, 0); };
  }
  links.client_fate = [&network, now, fate, clients = static_cast<run::Endpoint>(nodes)](run::Endpoint node, bool to_node,
                                                                                         std::optional<std::size_t> beside) {
    run::Network::Fate its = to_node ? fate(clients, node) : fate(node, clients);
    const run::Node there = run::node_at(node), home = beside ? run::node_at(*beside) : run::kNobody;
    if (network.cuts_client(to_node ? home : there, to_node ? there : home, now())) its.loss = run::Network::Loss::cut;
    return its;
  };
  return links;
}

}  // namespace clio
