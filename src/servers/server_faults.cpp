// Faults for other people's servers have the names and the schedule of the included store, at a slower pace.
//
// Tested by tests/store/server_faults_test.cpp.
#include "src/servers/server_faults.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "src/run/time_units.hpp"
#include "src/text/commas.hpp"
#include "src/text/joined.hpp"

namespace clio {
namespace {

enum class InRealTime : std::uint8_t { in_all, by_name, never };

struct ServerFault {
  std::string_view name;
  std::string_view sets;     ///< what the name stands for
  std::string_view members;  ///< the members of run::Faults that belong to it
  InRealTime real_time;
  bool in_all = true;
};

constexpr ServerFault kServerFaults[] = {
    {"crash", "crash_every=4000000,crash_for=3000000", "crash_every,crash_for,down_max", InRealTime::in_all},
    {"pause", "pause_every=4000000,pause_for=3000000", "pause_every,pause_for", InRealTime::in_all},
    {"partition", "partition_every=4000000,partition_for=3000000", "partition_every,partition_for", InRealTime::in_all},
    {"clog", "clog_every=4000000,clog_for=3000000", "clog_every,clog_for,clog_delay", InRealTime::in_all},
    {"delay", "delay", "delay_min,delay_mean,lag", InRealTime::in_all},
    {"reset", "reset_every=4000000", "reset_every", InRealTime::by_name},
    {"replace", "replace_every=8000000,replace_for=3000000", "replace_every,replace_for", InRealTime::by_name, false},
    {"clock", "clock,clock_every=4000000,clock_for=3000000,clock_jump=10000000", "skew_max,drift_ppm,clock_every,clock_for,clock_jump",
     InRealTime::never},
    {"disk", "disk,forgets=1,kills=0.3,in_sync=0.5", "sync,slow_sync,torn,forgets,kills,in_sync,garbage", InRealTime::never},
    {"corrupt", "corrupt_every=4000000,corrupt_for=3000000", "corrupt_every,corrupt_for", InRealTime::never, false},
    {"io-error", "io_error_every=4000000,io_error_for=3000000", "io_error_every,io_error_for", InRealTime::never, false},
    {"full", "full_every=4000000,full_for=3000000", "full_every,full_for", InRealTime::never, false},
    {"split", "split=0.05", "split", InRealTime::never},
    {"loss", "loss", "loss", InRealTime::never},
    {"duplication", "duplication", "duplication", InRealTime::never},
    {"reordering", "reordering", "reordering,reordering_max", InRealTime::never},
};

/// The kind that an item names, or whose member it sets. Null if there is none.
const ServerFault* server_fault_of(std::string_view item) {
  const std::size_t equals = item.find('=');
  for (const ServerFault& kind : kServerFaults) {
    const std::vector<std::string> names = split_at_commas(equals == std::string_view::npos ? kind.name : kind.members);
    if (std::find(names.begin(), names.end(), item.substr(0, equals)) != names.end()) return &kind;
  }
  return nullptr;
}

bool runtime_has(RuntimeKind runtime, const ServerFault& kind) {
  return runtime == RuntimeKind::sim || kind.real_time != InRealTime::never;
}

std::string needs_simulator(std::string_view kind) { return "the fault " + std::string(kind) + " needs --runtime sim"; }

std::string no_server_fault(std::string_view item, RuntimeKind runtime, const std::vector<std::string>& own) {
  const std::size_t equals = item.find('=');
  std::string member(item.substr(0, equals));
  std::replace(member.begin(), member.end(), '-', '_');
  if (server_fault_of(member + "=") != nullptr) {
    const char* const value = run::faults_named(member + "=0.5")                        ? "a share from 0 to 1"
                              : faults_in_microseconds(member + "=1s").ends_with("=1s") ? "a whole number"
                                                                                        : "a time such as 2s";
    return "found \"" + std::string(item) + "\"; expected " + member + "= and " + value;
  }
  if (item.starts_with('-') || item.starts_with("at-") || item == "hold" || item == "with-clients")
    return "found \"" + std::string(item) + "\", which goes only with swarm, as in swarm,-clock";
  std::vector<std::string_view> names;
  for (const ServerFault& kind : kServerFaults) {
    if (runtime_has(runtime, kind)) names.push_back(kind.name);
  }
  names.insert(names.end(), own.begin(), own.end());
  return "found \"" + std::string(item) + "\"; expected none, all, swarm, " + joined(names, ", ") +
         ", or one of their members with a value, such as crash_for=2s";
}

/// The simulator counts nanoseconds in 64 bits, and its clocks must go forward. Precondition: a value in `item` is a number.
std::optional<std::string> too_large_to_simulate(const std::string& item) {
  constexpr double kDriftMax = 500'000, kYear = 365.0 * 24 * 3600 * run::kSecond;
  const std::size_t equals = item.find('=');
  const bool drift = item.starts_with("drift_ppm=");
  if (equals == std::string::npos || std::strtod(item.c_str() + equals + 1, nullptr) <= (drift ? kDriftMax : kYear)) return std::nullopt;
  return "found \"" + item + "\"; the simulator takes at most " + (drift ? "500000" : "a year");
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
}

/// Checks an item that is neither "all" nor a fault of the user's, and returns it as the included store reads it.
Result<std::string, std::string> item_of_store(const std::string& item, RuntimeKind runtime, const std::vector<std::string>& own) {
  const bool of_commands = item.starts_with("command_every=") || item.starts_with("command_for=");
  const ServerFault* kind = server_fault_of(item);
  const std::string sets = kind != nullptr && item.find('=') == std::string::npos ? std::string(kind->sets) : item;
  if ((kind == nullptr && !of_commands) || !run::faults_named(sets)) return Unexpected(no_server_fault(item, runtime, own));
  if (kind != nullptr && !runtime_has(runtime, *kind)) return Unexpected(needs_simulator(kind->name));
  if (const auto wrong = runtime == RuntimeKind::sim ? too_large_to_simulate(item) : std::nullopt) return Unexpected(*wrong);
  return sets;
}

Result<run::Faults, std::string> swarm_of_servers(const std::string& list, RuntimeKind runtime, const std::vector<std::string>& own) {
  const bool simulated = runtime == RuntimeKind::sim;
  std::vector<run::Swarm::Kind> kinds;
  for (const ServerFault& kind : kServerFaults) {
    const bool in_all = simulated ? kind.in_all : kind.real_time == InRealTime::in_all;
    if (runtime_has(runtime, kind)) kinds.push_back({std::string(kind.name), std::string(kind.sets), !in_all});
  }
  for (const std::string& name : own) kinds.push_back({.name = name, .own = true});
  kinds = run::with_aims(std::move(kinds));
  if (simulated) kinds.push_back({"with-clients"});
  if (!simulated) std::erase_if(kinds, [](const run::Swarm::Kind& kind) { return kind.name == "at-sync"; });
  Result<run::Swarm, std::string> swarm = run::swarm_named(list, kinds);
  if (!swarm) return Unexpected(swarm.error());
  for (const std::string& item : swarm->fixed.empty() ? std::vector<std::string>() : split_at_commas(swarm->fixed)) {
    if (const auto checked = item_of_store(item, runtime, own); !checked) return Unexpected(checked.error());
  }
  return run::Faults{.swarm = std::move(swarm).value()};
}

std::vector<std::string> unknown_names_in(std::string_view list) {
  std::vector<std::string> names;
  for (const std::string& item : split_at_commas(list)) {
    const std::string name = item.substr(item.starts_with('-') ? 1 : 0);
    if (!is_name_of_fault(name) && name.find('=') == std::string::npos) names.push_back(name);
  }
  return names;
}

}  // namespace

bool is_name_of_fault(std::string_view word) {
  constexpr std::string_view kOthers[] = {"none", "all", "swarm", "with-clients", "slow", "leave", "join", "command"};
  const std::vector<run::Swarm::Kind> aims = run::with_aims({});
  return server_fault_of(word) != nullptr || std::find(std::begin(kOthers), std::end(kOthers), word) != std::end(kOthers) ||
         std::any_of(aims.begin(), aims.end(), [&](const run::Swarm::Kind& aim) { return aim.name == word; });
}

Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime, const OwnFaultNames& own_faults) {
  if (list == "none") return run::Faults();
  const std::vector<std::string> own = own_faults ? *own_faults : unknown_names_in(list);
  if (run::names_swarm(list)) return swarm_of_servers(faults_in_microseconds(list), runtime, own);
  std::vector<std::string> items, commands;
  for (const std::string& item : split_at_commas(faults_in_microseconds(list))) {
    if (item == "all") {
      for (const ServerFault& kind : kServerFaults) {
        if (runtime == RuntimeKind::sim ? kind.in_all : kind.real_time == InRealTime::in_all) items.emplace_back(kind.sets);
      }
      commands = own;
    } else if (std::find(own.begin(), own.end(), item) != own.end()) {
      if (std::find(commands.begin(), commands.end(), item) == commands.end()) commands.push_back(item);
    } else if (Result<std::string, std::string> sets = item_of_store(item, runtime, own)) {
      items.push_back(*sets);
    } else {
      return Unexpected(sets.error());
    }
  }
  run::Faults faults = run::faults_named(joined(items, ",")).value_or(run::Faults());
  faults.commands = std::move(commands);
  if (faults.clock_every > 0 && faults.clock_jump == 0)
    return Unexpected("clock_every needs a clock_jump; write clock,clock_every=" + std::to_string(faults.clock_every));
  return faults;
}

std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime) {
  if (const auto faults = faults_of_servers(text_of(config.faults), runtime, std::nullopt); !faults) return faults.error();
  if (!config.schedule) return std::nullopt;
  for (const run::Fault& fault : *config.schedule) {
    if (fault.kind == run::Fault::Kind::leave || fault.kind == run::Fault::Kind::join)
      return "only the included store has the fault " + std::string(name_of(fault.kind));
    if (runtime == RuntimeKind::sim) continue;
    if (fault.kind == run::Fault::Kind::clock || fault.is_of_disk()) return needs_simulator(name_of(fault.kind));
    if (fault.torn) return "a torn crash needs --runtime sim";
    if (fault.in_sync) return "a crash in a sync needs --runtime sim";
    if (fault.with_clients) return "a partition with clients needs --runtime sim";
  }
  return std::nullopt;
}

std::vector<run::Fault> schedule_of_servers(const run::Scenario& config) {
  if (config.schedule) return *config.schedule;
  run::Faults faults = config.faults;
  if (faults.down_max == 0 && config.nodes <= 2) faults.down_max = 1;  // a minority would be nobody
  std::vector<run::Fault> schedule = run::draw_schedule(faults, config.nodes, ends_of_network(config), /*managed=*/true, config.duration,
                                                        run::Random(config.seed).fork(run::kSchedule));
  for (run::Fault& fault : schedule) {
    if (fault.kind == run::Fault::Kind::partition) fit_partition(fault, config);
  }
  return schedule;
}

std::optional<std::string> need_of_majority(const run::Scenario& config) {
  if (!config.majority_serves) return std::nullopt;
  if (config.nodes < 3) return "at least 3 nodes";
  const std::size_t clients = (config.nodes + 1) / 2;  // a client may know only its own node
  if (config.workload.sessions >= clients) return std::nullopt;
  return "at least " + std::to_string(clients) + " clients with " + std::to_string(config.nodes) + " nodes";
}

run::NodeSet minority_to_cut(const run::Scenario& config, const std::vector<run::Fault>& met) {
  run::NodeSet minority;
  const auto take = [&](run::Node node) {
    if (index(node) < config.nodes && minority.size() < (config.nodes - 1) / 2) minority.insert(node);
  };
  for (const run::Fault& fault : met) {
    if (fault.kind == run::Fault::Kind::replace || fault.kind == run::Fault::Kind::corrupt) take(fault.node());
  }
  // Half of the time the last fault's node stays away. Else it may be needed for the majority, although it has fallen behind.
  run::Random random = run::Random(config.seed).fork(run::kMinority);
  if (!met.empty() && random.chance(0.5)) take(met.back().side.empty() ? met.back().node() : *met.back().side.begin());
  while (minority.size() < (config.nodes - 1) / 2) take(run::node_at(random.below(config.nodes)));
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
