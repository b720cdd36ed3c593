// The table of what can be set of a run.
//
// Tested by tests/store/record_test.cpp.

#include "src/testing/record/settings.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/support/nearest.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/script/required_files.hpp"
#include "src/store/script/script.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

using store::RunConfig;

template <class T>
std::optional<std::string> read_number(std::string_view text, T& target, T least, T most, const char* unit = "") {
  T value{};
  if (!read_number_text(text, value) || !(value >= least) || !(value <= most)) {
    const bool open = most == std::numeric_limits<T>::max();
    return "a number " + (open ? "of at least " + number_as_text(least) : "from " + number_as_text(least) + " to " + number_as_text(most)) + unit;
  }
  target = value;
  return std::nullopt;
}

/// A value that is one of a few words.
template <class T, std::size_t N>
std::optional<std::string> read_choice(std::string_view text, T& target, const std::array<std::pair<std::string_view, T>, N>& choices) {
  for (const auto& [word, value] : choices) {
    if (word != text) continue;
    target = value;
    return std::nullopt;
  }
  return "one of " + joined(choices, ", ", &std::pair<std::string_view, T>::first);
}
template <class T, std::size_t N>
std::string choice_text(const T& value, const std::array<std::pair<std::string_view, T>, N>& choices) {
  return std::string(std::find_if(choices.begin(), choices.end(), [&](const auto& choice) { return choice.second == value; })->first);
}

using store::Reads;
using store::What;
using store::When;
constexpr std::array<std::pair<std::string_view, Reads>, 5> kReads{
    {{"primary", Reads::primary}, {"sticky", Reads::sticky}, {"any", Reads::any}, {"quorum", Reads::quorum}, {"lease", Reads::lease}}};
constexpr std::array<std::pair<std::string_view, When>, 3> kWhen{{{"push", When::push}, {"pull", When::pull}, {"poll", When::poll}}};
constexpr std::array<std::pair<std::string_view, What>, 3> kWhat{{{"state", What::state}, {"operation", What::operation}, {"invalidation", What::invalidation}}};
constexpr std::array<std::pair<std::string_view, bool>, 2> kConcurrent{{{"last-writer", true}, {"arrival", false}}};
constexpr std::array<std::pair<std::string_view, store::Approach>, 4> kApproach{
    {{"paxos", store::Approach::paxos}, {"single-acceptor", store::Approach::single_acceptor}, {"accept-first", store::Approach::accept_first}, {"accept-every", store::Approach::accept_every}}};
constexpr std::array<std::pair<std::string_view, bool>, 2> kYesNo{{{"yes", true}, {"no", false}}};

/// On failure, returns what was expected.
Result<const store::Entry*, std::string> protocol_called(const std::string& name) {
  if (const store::Entry* const entry = store::protocol_named(name)) return entry;
  if (!store::names_script(name)) return Unexpected("one of " + joined(store::protocols(), ", ", &store::Entry::id) + ", or a script such as chain.lua");
  const Result<std::string, std::string> text = configuration_text(name);
  if (!text) return Unexpected("a readable file: " + text.error());
  const auto read_beside = [&](const std::string& file) { return configuration_text(name.substr(0, name.rfind('/') + 1) + file); };
  const Result<std::string, std::string> whole = store::with_required_files(*text, read_beside);
  if (!whole) return Unexpected("a script whose required files can be read: " + whole.error());
  const Result<const store::Entry*, std::string> entry = store::script_protocol(name, *whole);
  if (!entry) return Unexpected("a valid script: " + entry.error());
  return entry;
}

constexpr std::size_t kMany = std::numeric_limits<std::size_t>::max();
constexpr store::Time kForever = 3600 * store::kSecond;

// Getters and setters of a member. Its path begins with `c` for the scenario, or with `p` for the protocol's setup.
#define CLIO_READ []([[maybe_unused]] const run::Scenario& c, [[maybe_unused]] const store::Setup& p)
#define CLIO_WRITE []([[maybe_unused]] run::Scenario& c, [[maybe_unused]] store::Setup& p, std::string_view text) -> std::optional<std::string>
#define CLIO_NUMBER(PATH, LEAST, MOST)                                     \
  CLIO_READ { return number_as_text(PATH); },                 \
      CLIO_WRITE {                           \
        return read_number<std::decay_t<decltype(PATH)>>(text, PATH, LEAST, MOST); \
      }
#define CLIO_MICROSECONDS(PATH, LEAST)                    \
  CLIO_READ { return number_as_text(PATH); }, \
      CLIO_WRITE { return read_number<store::Time>(in_microseconds(text), PATH, LEAST, kForever, " (microseconds), or a time such as 200ms"); }
#define CLIO_CHOICE(PATH, CHOICES)                            \
  CLIO_READ { return choice_text(PATH, CHOICES); }, \
      CLIO_WRITE { return read_choice(text, PATH, CHOICES); }

// `clio node` shows the groups that begin with "Protocol", and `clio record` only with --help-all.
constexpr std::string_view kSource = kSourceGroup, kRunning = kRunningGroup, kFaults = "Faults and seeds", kAsked = kWorkloadGroup,
                           kChecks = kChecksGroup, kLength = "Timeouts and length of the run", kHow = "Protocol settings", kTimers = "Protocol timers";
constexpr SubjectKinds kWithWorkload = kProtocol | kWithClients, kWithFaults = kProtocol | kStartedServers;

const Setting kSettings[] = {
    {"protocol", "PROTOCOL", kSource, kProtocol, "Run the included store with this protocol, or with the Lua script in this file",
     CLIO_READ { return p.protocol == nullptr ? "" : p.protocol->script != nullptr ? p.protocol->script->path : std::string(p.protocol->id); },
     CLIO_WRITE {
       const Result<const store::Entry*, std::string> entry = protocol_called(std::string(text));
       if (!entry) return entry.error();
       p = {.protocol = *entry, .reads = (*entry)->reads.front()};
       c.nodes = (*entry)->nodes.value_or(c.nodes);
       return std::nullopt;
     }},
    {"object", "FILE|NAME", kAsked, kWithClients | kCommand, "With --client or --system, the type of object at each key: a name from 'clio models', or a Lua script", CLIO_READ { return c.workload.object; },
     CLIO_WRITE {
       c.workload.object = text;
       return std::nullopt;
     }},
    {"transactions", "N", kAsked, kWithClients, "With --object, send transactions of up to N operations, at most 100", CLIO_NUMBER(c.workload.transaction_max, 1, 100)},
    {"scans", "yes|no", kAsked, kWithClients, "With --object register, make each read a range scan, and each write an insert of a new key", CLIO_CHOICE(c.workload.scans, kYesNo)},
    {"nodes", "N", kRunning, kWithFaults, "Number of replicas", CLIO_NUMBER(c.nodes, 1, store::kNodesMax - 1)},
    {"clients", "N", kAsked, kWithWorkload, "Number of concurrent clients", CLIO_NUMBER(c.workload.sessions, 1, 10'000)},
    {"ops", "N", kAsked, kWithWorkload, "Total number of operations across all clients, not counting final reads", CLIO_NUMBER(c.workload.operations, 0, kMany)},
    {"keys", "N", kAsked, kWithWorkload, "Number of keys, named k0, k1, ...", CLIO_NUMBER(c.workload.keys, 1, 1'000'000)},
    {"reads", "primary|sticky|any|quorum|lease", kAsked, kProtocol | kKnownSystem | kDeployment, "Which replicas serve reads", CLIO_CHOICE(p.reads, kReads)},
    {"read-ratio", "RATIO", kAsked, kWithWorkload, "Fraction of operations that are reads", CLIO_NUMBER(c.workload.reads, 0.0, 1.0)},
    {"cas-ratio", "RATIO", kAsked, kWithWorkload, "Fraction of updates that are compare-and-set", CLIO_NUMBER(c.workload.cas, 0.0, 1.0)},
    {"skew", "S", kAsked, kWithWorkload, "Choose the i-th key with weight 1 / i^S; 0 is uniform", CLIO_NUMBER(c.workload.skew, 0.0, 10.0)},
    {"rotate-keys", "yes|no", kAsked, kWithWorkload, "Update the keys round-robin instead of at random, and prefer recently updated keys for reads. This exposes more lost writes", CLIO_CHOICE(c.workload.rotates, kYesNo)},
    {"one-writer", "yes|no", kAsked, kWithWorkload, "Each client updates only its own keys, so that other clients' values cannot hide a stale read. Requires at least as many keys as clients", CLIO_CHOICE(c.workload.one_writer, kYesNo)},
    {"version-order", "yes|no", kAsked, kWithWorkload, "For registers, declare in the history that the recorded version numbers give the order of each key's updates", CLIO_CHOICE(c.workload.version_order, kYesNo)},
    {"think", "US", kAsked, kWithWorkload, "Mean pause before a client's next operation", CLIO_MICROSECONDS(c.workload.think, 0)},
    {"bursts", "RATIO", kAsked, kWithWorkload, "Fraction of operations sent without a pause", CLIO_NUMBER(c.workload.bursts, 0.0, 1.0)},
    {"final-reads", "yes|no", kAsked, kWithWorkload, "Read every key at the end, after all faults have healed", CLIO_CHOICE(c.workload.final_reads, kYesNo)},
    {"opening-reads", "yes|no", kAsked, kStartedServers, "With --server or --launch, read every key before the run. With 'no', faults can also hit the servers during start-up, but all keys must be empty initially", CLIO_CHOICE(c.workload.opening_reads, kYesNo)},
    {"on-demand", "yes|no", kAsked, kProtocol | kStartedServers, "If faults are injected in rounds, let each round decide when the clients send requests. Then --ops is only an upper limit, and --think has no effect", CLIO_CHOICE(c.workload.on_demand, kYesNo)},
    {"majority-serves", "yes|no", kChecks, kStartedServers, "With --server or --launch, check that a majority accepts an update while the other nodes stay partitioned", CLIO_CHOICE(c.majority_serves, kYesNo)},
    {"rejoin", "yes|no", kChecks, kStartedServers, "With --server or --launch, check that every node rejoins the cluster. At the end of the run, Clio pauses one minority after another, and each time the remaining nodes must accept an update. A swarm enables this check if the cluster passes it without faults", CLIO_CHOICE(c.rejoin, kYesNo)},
    {"faults", "none|all|swarm|LIST", kFaults, kWithFaults | kMaelstrom, "Faults to inject, separated by commas, such as crash,loss=0.05. With 'swarm' or 'rounds', the faults and the workload are generated from the seed",
     CLIO_READ { return run::text_of(c.faults); },
     CLIO_WRITE {
       std::string unknown;
       const std::optional<run::Faults> faults = run::faults_named(faults_in_microseconds(text), &unknown);
       if (!faults) {
         std::string expected = "none, all, swarm";
         for (const std::string_view name : run::fault_names()) (expected += ", ") += name;
         return "one or more of " + expected + ", or PARAMETER=VALUE" + (unknown == text ? "" : "; \"" + unknown + "\" is none of these");
       }
       c.faults = *faults;
       return std::nullopt;
     }},
    {"mutant", "NAME", kHow, kProtocol, "Enable this deliberate bug in the protocol (docs/store.md)", CLIO_READ { return p.options.mutant; },
     CLIO_WRITE {
       p.options.mutant = text;
       return std::nullopt;
     }},
    {"seed", "S", kFaults, kWithWorkload, "Seed for all random choices", CLIO_NUMBER(c.seed, 0, std::numeric_limits<std::uint64_t>::max())},
    {"start-seed", "S", kFaults, kStartedServers, "With --server or --launch, use this seed to start the servers and clients. Runs with the same start seed can share a cluster start (the state of the servers after booting)",
     CLIO_READ { return c.start_seed ? number_as_text(*c.start_seed) : std::string(); },
     CLIO_WRITE { return read_number<std::uint64_t>(text, c.start_seed.emplace(), 0, std::numeric_limits<std::uint64_t>::max()); }},
    {"date", "DATE", kRunning, kStartedServers, "In the simulator, the date on which servers start: 2030-01-31, 2030-01-31T12:00:00Z or tomorrow",
     CLIO_READ { return run::text_of_date(c.date); },
     CLIO_WRITE {
       const std::optional<run::Date> date = run::date_named(text);
       if (!date) return "a date from 2000 to 2049, such as 2030-01-31 or 2030-01-31T12:00:00Z, or tomorrow";
       c.date = *date;
       return std::nullopt;
     }},
    {"cores", "N", kRunning, kStartedServers, "In the simulator, the number of cores that each host reports. With 'auto', a host has 3 cores if the threads fault is enabled or the start seed is 1, 4, 7, ..., and 1 core otherwise",
     CLIO_READ { return c.cores ? number_as_text(*c.cores) : "auto"; },
     CLIO_WRITE {
       c.cores.reset();
       return text == "auto" ? std::nullopt : read_number<std::size_t>(text, c.cores.emplace(), 0, 64, ", or auto");
     }},
    {"members-min", "N", kHow, kProtocol, "For primary-backup, the minimum number of members in a view; 0 means half of the nodes, rounded up", CLIO_NUMBER(p.options.members_min, 0, store::kNodesMax)},
    {"wait-for", "K", kHow, kProtocol, "For async-primary-backup, how many backups must store a write before it is acknowledged", CLIO_NUMBER(p.options.wait_for, 0, store::kNodesMax)},
    {"read-quorum", "N", kHow, kProtocol, "For the quorum protocol, how many replicas a read queries; 0 means a majority", CLIO_NUMBER(p.options.read_quorum, 0, store::kNodesMax)},
    {"write-quorum", "N", kHow, kProtocol, "For the quorum protocol, how many replicas must store a write; 0 means a majority", CLIO_NUMBER(p.options.write_quorum, 0, store::kNodesMax)},
    {"when", "push|pull|poll", kHow, kProtocol, "For read-only-replicas, how replicas learn of a write", CLIO_CHOICE(p.options.when, kWhen)},
    {"what", "state|operation|invalidation", kHow, kProtocol, "For read-only-replicas, what is sent to the replicas", CLIO_CHOICE(p.options.what, kWhat)},
    {"concurrent", "last-writer|arrival", kHow, kProtocol, "For the causal protocol, which of two concurrent writes wins", CLIO_CHOICE(p.options.last_writer_wins, kConcurrent)},
    {"approach", "paxos|single-acceptor|accept-first|accept-every", kHow, kProtocol, "For paxos, how a value is chosen; all approaches except 'paxos' are deliberately incorrect", CLIO_CHOICE(p.options.approach, kApproach)},
    {"back-off", "yes|no", kHow, kProtocol, "For paxos, whether a proposer waits a random time after its proposal fails", CLIO_CHOICE(p.options.back_off, kYesNo)},
    {"snapshot-every", "N", kHow, kProtocol, "The number of log entries between snapshots", CLIO_NUMBER(p.options.snapshot_every, 1, kMany)},
    {"time-to-live", "US", kTimers, kProtocol, "For read-only-replicas, how long a pulled value is cached", CLIO_MICROSECONDS(p.options.timing.time_to_live, 0)},
    {"poll", "US", kTimers, kProtocol, "For read-only-replicas, the time between polls", CLIO_MICROSECONDS(p.options.timing.poll, 1)},
    {"heartbeat", "US", kTimers, kProtocol, "Time between heartbeats", CLIO_MICROSECONDS(p.options.timing.heartbeat, 1)},
    {"suspect-after", "US", kTimers, kProtocol, "Treat a node as failed after it has been silent this long", CLIO_MICROSECONDS(p.options.timing.suspect_after, 1)},
    {"lease", "US", kTimers, kProtocol, "Duration of a primary's or leader's lease", CLIO_MICROSECONDS(p.options.timing.lease, 1)},
    {"election", "US", kTimers, kProtocol, "Start an election after the leader has been silent this long", CLIO_MICROSECONDS(p.options.timing.election, 1)},
    {"retry", "US", kTimers, kProtocol, "Resend an unanswered message after this time", CLIO_MICROSECONDS(p.options.timing.retry, 1)},
    {"attempt", "US", kTimers, kProtocol, "A client retries a request after this time", CLIO_MICROSECONDS(p.policy.attempt, 1)},
    {"deadline", "US", kLength, kWithWorkload, "A client gives up on an operation after this time", CLIO_MICROSECONDS(c.deadline, 1)},
    {"duration", "US", kLength, kWithFaults, "Stop injecting faults after this time, or when all operations are done. The default grows with the workload", CLIO_MICROSECONDS(c.duration, 0)},
    {"settle", "US", kLength, kWithWorkload, "Pause between the last operation and the final reads", CLIO_MICROSECONDS(c.settle, 0)},
    {"liveness", "US", kLength, kWithWorkload, "Time limit for the store to respond and catch up after the faults have healed. The same limit applies to a client program's first response", CLIO_MICROSECONDS(c.liveness, 1)},
    {"recovery-limit", "US", kLength, kStartedServers, "Wait up to this long for the servers to recover after the faults, if that is longer than --liveness. In the simulator, Clio waits up to 300s unless you set one of the two", CLIO_MICROSECONDS(c.recovery_limit, 0)},
    {"warm-up", "US", kLength, kStartedServers, "Once the servers are ready, give them this long to form a cluster before the opening reads", CLIO_MICROSECONDS(c.warm_up, 0)},
};

#undef CLIO_READ
#undef CLIO_WRITE
#undef CLIO_NUMBER
#undef CLIO_CHOICE

}  // namespace

std::optional<std::string> Setting::set(run::Scenario& scenario, std::string_view value) const {
  store::Setup ignored;
  return write(scenario, ignored, value);
}

std::span<const Setting> settings() { return kSettings; }

const Setting* setting_named(std::string_view name) {
  const auto found = std::find_if(std::begin(kSettings), std::end(kSettings), [&](const Setting& setting) { return setting.name == name; });
  return found == std::end(kSettings) ? nullptr : found;
}

RunConfig default_config(const store::Entry& protocol) {
  RunConfig config;
  config.protocol = &protocol;
  config.reads = protocol.reads.front();
  config.nodes = protocol.nodes.value_or(config.nodes);
  return config;
}

run::Scenario default_client_config() {
  run::Scenario config;
  config.deadline = 2 * store::kSecond;
  config.liveness = 30 * store::kSecond;
  return config;
}

run::Scenario default_system_config() {
  run::Scenario config = default_client_config();
  config.nodes = 3;
  config.workload.operations = 2000;
  config.workload.think = 20 * store::kMillisecond;
  config.duration = 10 * store::kSecond;
  config.settle = store::kSecond;
  return config;
}

run::Time default_duration(const run::Workload& workload, const run::Scenario& usual) {
  constexpr double kSlowdown = 3;  // operations wait for faults to end
  const auto calm_length = [](const run::Workload& one) { return static_cast<double>(one.operations / one.sessions) * mean_pause(one); };
  const double more = kSlowdown * std::max(0.0, calm_length(workload) - calm_length(usual.workload));
  return static_cast<run::Time>(std::min(static_cast<double>(usual.duration) + more, static_cast<double>(kForever)));
}

RunConfig without_directories(RunConfig config) {
  config.protocol = &store::without_directories(*config.protocol);
  return config;
}

double mean_pause(const run::Workload& workload) {
  return std::max(static_cast<double>(workload.think) * (1 - workload.bursts), static_cast<double>(run::kMillisecond));
}

std::optional<std::string> contradiction_in(const RunConfig& config) {
  const store::Entry& protocol = *config.protocol;
  const std::string name(protocol.id);
  if (std::find(protocol.reads.begin(), protocol.reads.end(), config.reads) == protocol.reads.end()) {
    return name + " does not support the read mode \"" + std::string(name_of(config.reads)) + "\"; it supports " + joined(protocol.reads, ", ", [](Reads reads) { return name_of(reads); });
  }
  if (!config.options.mutant.empty()) {
    std::vector<std::string_view> names;
    for (const store::Mutant& mutant : protocol.mutants) names.push_back(mutant.name);
    const std::string hint = did_you_mean(config.options.mutant, names);
    const bool known = std::find(names.begin(), names.end(), config.options.mutant) != names.end();
    if (!known) return name + " has no mutant \"" + config.options.mutant + "\"; " + (names.empty() ? "it declares none" : hint.empty() ? "its mutants are " + joined(names, ", ") : hint);
  }
  if (config.workload.cas > 0 && !protocol.cas) return name + " does not support compare-and-set";
  if (!config.workload.object.empty() || !config.workload.is_plain()) return "the included store supports only registers, not other objects, transactions or scans";
  if (const std::string_view member = run::member_only_for_servers(config.faults); !member.empty())
    return "the included store does not support \"" + std::string(member) + "\", which applies only to --server and --system";
  const auto is_jump = [](const run::Fault& fault) { return fault.kind == run::Fault::Kind::clock; };
  const bool has_jumps = config.faults.clock_every + config.faults.clock_for + config.faults.clock_jump > 0 || (config.schedule && std::ranges::any_of(*config.schedule, is_jump));
  if (has_jumps && !protocol.reads_clock) return "clock jumps do not affect " + name + ", because it never reads the wall clock";
  for (const Setting& setting : settings()) {
    if ((setting.kinds & kProtocol) == 0 && setting.get(config) != setting.get(run::Scenario()))
      return "the included store does not support \"" + std::string(setting.name) + "\", which applies only to --server and --system";
  }
  const std::size_t most = std::max({config.options.read_quorum, config.options.write_quorum, config.options.wait_for, config.options.members_min});
  if (most > config.nodes) return "a quorum of " + std::to_string(most) + " is larger than the number of nodes (" + std::to_string(config.nodes) + ")";
  return std::nullopt;
}

bool may_be_list(std::string_view setting) {
  const Setting* const known = setting_named(setting);
  return setting == "nodes" || setting == "cores" || (setting != "final-reads" && known != nullptr && (known->kinds & kClientAlone) != 0);
}

bool is_drawn(const run::Scenario& config, std::string_view setting) {
  if (!config.faults.swarm) return false;
  return setting == "snapshot-every" || std::find(std::begin(run::kDrawnSettings), std::end(run::kDrawnSettings), setting) != std::end(run::kDrawnSettings);
}

std::string options_of(const RunConfig& config, Seed seed) {
  RunConfig usual = default_config(*config.protocol);
  if (!config.faults.swarm && !config.plan) usual.duration = default_duration(config.workload, usual);
  std::string text;
  for (const Setting& setting : settings()) {
    const std::string value = setting.get(config);
    const bool drawn = seed == Seed::given && (setting.kinds & kProtocol) != 0 && is_drawn(config, setting.name);
    if (value == setting.get(usual) && setting.name != "protocol" && setting.name != "seed" && !drawn) continue;
    if (value.empty() || (setting.name == "seed" && seed == Seed::left_out)) continue;
    text += (text.empty() ? "--" : " --") + std::string(setting.name) + " " + (setting.name == "protocol" ? shell_quoted(value) : value);
  }
  return text;
}

}  // namespace clio
