// Tested by tests/apps/cli/transcripts/maelstrom.txt and tests/testing/maelstrom/command_test.cpp.
#include "src/testing/maelstrom/command_line/request.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <random>
#include <set>
#include <thread>

#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/history/duration.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/analysis.hpp"
#include "src/testing/maelstrom/bin_refusal.hpp"
#include "src/testing/maelstrom/run.hpp"
#include "src/testing/maelstrom/scenario_file.hpp"
#include "src/testing/maelstrom/swarm.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom::cli {
namespace {

// The limits that docs/maelstrom.md states.
constexpr std::uint64_t kNodeCountMax = 100, kNodeNameMax = 64, kConcurrencyMax = 10'000, kTimeLimitMax = 86'400, kLatencyMsMax = 3'600'000;
constexpr std::uint64_t kKeyCountMax = 1000, kTxnLengthMax = 1000, kWritesPerKeyMax = 1'000'000'000, kTestCountMax = 1'000'000;
constexpr std::uint64_t kJobsMax = 256, kSeedMax = std::numeric_limits<std::int64_t>::max() / 2, kDrawnSeedMax = 999'999'999;
constexpr double kRateMax = 1e6, kOperationsMax = 1e7;
constexpr std::chrono::seconds kUsualShrinkLimit{30};

[[noreturn]] void refuse_value(const std::string& name, const std::string& value, const std::string& instead) {
  throw UsageError(name + " is \"" + value + "\"; " + instead);
}

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  Number number{};
  return read_number_text(text, number) ? std::optional(number) : std::nullopt;
}

/// The shortest text that reads as the same number.
std::string exact_text(double number) {
  std::array<char, 400> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), number, std::chars_format::fixed).ptr};
}

std::optional<std::uint64_t> whole_option(const Words& words, const std::string& name, std::uint64_t least, std::uint64_t most) {
  const std::optional<std::string> text = words.value(name);
  if (!text) return std::nullopt;
  const std::optional<std::uint64_t> number = number_in<std::uint64_t>(*text);
  if (number && *number >= least && *number <= most) return number;
  refuse_value(name, *text, "expected a whole number from " + std::to_string(least) + " to " + std::to_string(most));
}

/// Maelstrom reads some of these as Clojure does, so "1/2" is a number too.
std::optional<double> real_option(const Words& words, const std::string& name, double least, double most, const char* or_else = "") {
  const std::optional<std::string> text = words.value(name);
  if (!text) return std::nullopt;
  const std::size_t slash = text->find('/');
  const std::optional<double> above = number_in<double>(text->substr(0, slash));
  const std::optional<double> below = slash == std::string::npos ? 1.0 : number_in<double>(text->substr(slash + 1));
  if (above && below && *below > 0 && *above / *below >= least && *above / *below <= most) return *above / *below;
  refuse_value(name, *text, "expected a number from " + exact_text(least) + " to " + exact_text(most) + or_else);
}

template <class Enum>
Enum enumerator_named(const std::string& name, const std::string& word, std::span<const std::string_view> names) {
  const auto found = std::ranges::find(names, word);
  if (found == names.end()) refuse_value(name, word, expected_word(word, {names.begin(), names.end()}));
  return static_cast<Enum>(found - names.begin());
}

template <class Enum>
void read_choice(const Words& words, const std::string& name, std::span<const std::string_view> names, Enum& choice) {
  if (const std::optional<std::string> word = words.value(name)) choice = enumerator_named<Enum>(name, *word, names);
}

/// Without the spaces around them, and without empty ones.
std::vector<std::string> list_items(std::string_view list) {
  std::vector<std::string> items;
  for (const std::string& item : split_at_commas(list)) {
    const std::size_t begin = item.find_first_not_of(" \t\r");
    if (begin != std::string::npos) items.push_back(item.substr(begin, item.find_last_not_of(" \t\r") + 1 - begin));
  }
  return items;
}

std::vector<std::string> numbered_nodes(std::size_t count) {
  std::vector<std::string> nodes(count);
  for (std::size_t i = 0; i < count; ++i) nodes[i] = "n" + std::to_string(i);
  return nodes;
}

void check_node_name(const std::string& name) {
  const auto refuse = [&](const std::string& why) { throw UsageError("a node cannot be called \"" + name + "\": " + why); };
  const auto alphanumeric = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
  const auto allowed = [&](char c) { return alphanumeric(c) || c == '.' || c == '-' || c == '_'; };
  if (name.empty() || name.size() > kNodeNameMax || !alphanumeric(name.front()) || !std::ranges::all_of(name, allowed)) {
    refuse("expected at most " + std::to_string(kNodeNameMax) + " letters, digits, '.', '-' and '_', with a letter or digit first");
  }
  if (std::count(std::begin(kServiceNames), std::end(kServiceNames), name) > 0)
    refuse("that name is reserved for one of Maelstrom's built-in services");
  if (name.front() == 'c' && number_in<std::uint64_t>(name.substr(1))) refuse("the names c0, c1, ... are reserved for clients");
}

/// Jepsen joins the file, the list and the single names. --node-count replaces only the list.
std::vector<std::string> nodes_of(const Words& words) {
  if (!words.has("--nodes-file") && !words.has("--node-count") && !words.has("--nodes") && !words.has("--node")) return Test{}.nodes;
  std::vector<std::string> nodes;
  const auto add = [&](const std::vector<std::string>& more) { nodes.insert(nodes.end(), more.begin(), more.end()); };
  if (const std::optional<std::string> file = words.value("--nodes-file")) {
    std::string lines = usable(configuration_text(*file), "--nodes-file: ");
    std::ranges::replace(lines, '\n', ',');
    add(list_items(lines));
  }
  const std::optional<std::uint64_t> count = whole_option(words, "--node-count", 1, kNodeCountMax);
  add(count ? numbered_nodes(*count) : list_items(words.value("--nodes").value_or("")));
  add(words.values("--node"));
  if (nodes.empty() || nodes.size() > kNodeCountMax) {
    throw UsageError("the options specify " + std::to_string(nodes.size()) + " nodes; expected 1 to " + std::to_string(kNodeCountMax));
  }
  std::set<std::string> seen;
  for (const std::string& name : nodes) {
    check_node_name(name);
    if (!seen.insert(name).second) throw UsageError("two nodes are called " + name);
  }
  return nodes;
}

std::size_t concurrency_of(const Words& words, std::size_t nodes) {
  const std::string text = words.value("--concurrency").value_or("1n");
  const bool per_node = text.ends_with('n');
  const std::uint64_t clients = number_in<std::uint32_t>(text.substr(0, text.size() - (per_node ? 1 : 0))).value_or(0);
  const std::uint64_t all = per_node ? clients * nodes : clients;
  if (all >= 1 && all <= kConcurrencyMax) return all;
  refuse_value("--concurrency", text, "expected 1 to " + std::to_string(kConcurrencyMax) + " clients, such as 6, or 2n for two per node");
}

/// A set, so the order of the list does not change the run.
std::vector<Fault::Kind> nemeses_of(const Words& words) {
  std::set<Fault::Kind> named;
  for (const std::string& name : list_items(words.value("--nemesis").value_or(""))) {
    if (const std::optional<Fault::Kind> kind = nemesis_named(name)) {
      named.insert(*kind);
    } else if (name != "none") {
      refuse_value("--nemesis", name, expected_word(name, nemesis_names()));
    }
  }
  std::vector<Fault::Kind> kinds = nemeses();
  std::erase_if(kinds, [&](Fault::Kind kind) { return !named.contains(kind); });
  return kinds;
}

void read_swarm(const Words& words, const std::string& list, Test& test) {
  if (words.has("--nemesis-interval"))
    throw UsageError("--nemesis-interval cannot be used with --nemesis swarm, which chooses its own fault times");
  if (words.has("--scenario") && !words.has("--seed"))
    throw UsageError("with --nemesis swarm, --scenario needs the --seed of the original run");
  if (test.nodes.size() > run::kNodesMax) throw UsageError("swarm supports at most " + std::to_string(run::kNodesMax) + " nodes");
  test.swarm = usable(swarm_of_nodes(list), "--nemesis: ");
  if (const auto scale = whole_option(words, "--scale", kMillisecond, 60 * kSecond)) test.swarm->scale = static_cast<Micros>(*scale);
  for (const std::string_view option : kDrawnOptions) {
    if (words.has(std::string(option))) test.given.emplace(option);
  }
}

std::chrono::milliseconds shrink_limit_of(const Words& words) {
  const std::optional<std::string> text = words.value("--shrink-limit");
  if (!text) return words.has("--scenario") ? std::chrono::seconds(0) : kUsualShrinkLimit;
  Result<Duration, std::string> duration = duration_of(*text);
  if (!duration) refuse_value("--shrink-limit", *text, "expected a duration such as 30s or 5min, or 0");
  duration->in_seconds = true;
  const std::chrono::milliseconds limit(usable(time_of(*duration, {.exponent = -3}, Rounding::up)));
  return std::min<std::chrono::milliseconds>(limit, std::chrono::seconds(kTimeLimitMax));
}

void choose_runtime(const Words& words, Request& request) {
  Test& test = request.test;
  if (test.runtime == RuntimeKind::tcp) {
    request.why_real = "--runtime selects real time";
  } else if (const std::optional<std::string> why = why_no_simulator()) {
    if (words.has("--runtime")) throw UsageError("--runtime sim: " + *why);
    test.runtime = RuntimeKind::tcp;
    request.why_real = *why;
  }
  const auto moves_clocks = [](const Fault& fault) { return fault.kind == Fault::Kind::clock; };
  const bool needs_simulator = test.scenario ? std::any_of(test.scenario->schedule->begin(), test.scenario->schedule->end(), moves_clocks)
                                             : std::count(test.nemeses.begin(), test.nemeses.end(), Fault::Kind::clock) > 0;
  if (needs_simulator && test.runtime != RuntimeKind::sim) {
    throw UsageError("the clock fault needs the simulator, but this run is in real time: " + request.why_real);
  }
}

/// Picks a random seed. If some seeds have episodes, the first run gets one of them.
Test with_first_seed(const Test& test) {
  const std::uint64_t seed = std::random_device()() % kDrawnSeedMax + 1;
  const Test next = with_seed(test, seed + 1);
  return has_episodes(next) ? next : with_seed(test, seed);
}

std::vector<std::string> warnings_about(const Words& words, const Test& test) {
  namespace fs = std::filesystem;
  std::vector<std::string> warnings = words.warnings();
  const auto is_number = [](const std::string& name) { return number_in<std::uint64_t>(name).has_value(); };
  if (std::count_if(test.nodes.begin(), test.nodes.end(), is_number) == 1) {
    const std::string& name = *std::ranges::find_if(test.nodes, is_number);
    warnings.push_back("A node is called \"" + name + "\", because --nodes and -n take names, not a count. Did you mean --node-count " +
                       name + "?");
  }
  for (const std::string& word : test.arguments) {
    std::error_code unknown;
    if (word.starts_with('/') || !fs::is_regular_file(word, unknown) || fs::equivalent(word, test.bin, unknown)) continue;
    warnings.push_back("The nodes will not find the file " + shell_quoted(word) +
                       ", because each runs in its own directory. Type \"$PWD\"/" + shell_quoted(word) + " instead.");
  }
  return warnings;
}

}  // namespace

bool has_usual_names(const Test& test) { return test.nodes == Test{}.nodes || test.nodes == numbered_nodes(test.nodes.size()); }

Test test_of(const Words& words) {
  Test test{.bin = words.value("--bin").value_or(""), .arguments = words.arguments(), .nodes = nodes_of(words)};
  read_choice(words, "--workload", kWorkloadNames, test.workload);
  test.concurrency = concurrency_of(words, test.nodes.size());
  if (const auto seconds = whole_option(words, "--time-limit", 1, kTimeLimitMax)) test.time_limit = static_cast<Micros>(*seconds) * kSecond;
  test.rate = real_option(words, "--rate", 0, kRateMax).value_or(test.rate);
  test.key_count = whole_option(words, "--key-count", 1, kKeyCountMax).value_or(test.key_count);
  test.max_txn_length = whole_option(words, "--max-txn-length", 1, kTxnLengthMax).value_or(test.max_txn_length);
  test.max_writes_per_key = whole_option(words, "--max-writes-per-key", 1, kWritesPerKeyMax).value_or(test.max_writes_per_key);
  read_choice(words, "--topology", kTopologyNames, test.topology);

  test.latency = static_cast<Micros>(whole_option(words, "--latency", 0, kLatencyMsMax).value_or(0)) * kMillisecond;
  read_choice(words, "--latency-dist", kLatencyDistributionNames, test.latency_distribution);
  if (const std::string list = joined(list_items(words.value("--nemesis").value_or("")), ","); run::names_swarm(list)) {
    read_swarm(words, list, test);
  } else {
    test.nemeses = nemeses_of(words);
  }
  test.fail_on = words.values("--fail-on");
  (void)usable(LinePatterns::of(test.fail_on), "--fail-on: ");
  if (const auto seconds = real_option(words, "--nemesis-interval", 0.001, kTimeLimitMax)) {
    test.nemesis_interval = std::llround(*seconds * kSecond);
  }

  test.availability = words.value("--availability") == "total" ? 1.0 : real_option(words, "--availability", 0, 1, ", or total");
  if (const std::optional<std::string> models = words.value("--consistency-models")) {
    test.consistency_models = list_items(*models);
    if (test.consistency_models.empty()) refuse_value("--consistency-models", *models, "expected a model, such as serializable");
    if (const auto why = models_refusal(test.consistency_models, test.workload)) throw UsageError(*why);
  }

  test.seed = whole_option(words, "--seed", 0, kSeedMax).value_or(test.seed);
  const std::string runtime = words.value("--runtime").value_or("sim");
  if (runtime != "sim" && runtime != "real" && runtime != "tcp") refuse_value("--runtime", runtime, "expected sim or real");
  test.runtime = runtime == "sim" ? RuntimeKind::sim : RuntimeKind::tcp;
  return with_seed(test, test.seed);
}

Request request_of(const Words& words) {
  Request request{.test = test_of(words),
                  .test_count = whole_option(words, "--test-count", 1, kTestCountMax).value_or(1),
                  .store = words.value("--store").value_or(kUsualStore),
                  .shrink_limit = shrink_limit_of(words),
                  .log_stderr = words.has("--log-stderr"),
                  .log_net_send = words.has("--log-net-send"),
                  .log_net_recv = words.has("--log-net-recv"),
                  .record = words.value("--record").value_or(""),
                  .into = words.value("--into").value_or(""),
                  .locate = words.value("--locate").value_or("")};
  if (!request.record.empty() && (words.values("--seed").size() > 1 || words.values("--runtime").size() > 1))
    throw UsageError("the gate sets --seed and --runtime itself; remove them from the subject's Maelstrom options");
  const std::optional<std::uint64_t> jobs = whole_option(words, "--jobs", 1, kJobsMax);
  Test& test = request.test;
  if (request.store.empty()) refuse_value("--store", "", "expected a directory");
  if (test.bin.empty()) throw UsageError("--bin FILE is required; pass the node's program");
  if (const auto why = bin_refusal(test.bin)) throw UsageError("--bin " + *why);
  if (const std::optional<std::string> file = words.value("--scenario")) {
    request.scenario_file = usable(configuration_text(*file), "--scenario: ");
    test.scenario = usable(read_scenario(request.scenario_file, test), *file + ": ");
  } else if (test.rate * static_cast<double>(test.time_limit) / kSecond > kOperationsMax) {
    throw UsageError("--rate multiplied by --time-limit is more than " + exact_text(kOperationsMax) + " operations; lower one of them");
  }
  if (const auto why = Workers::refusal(test)) throw UsageError(*why);
  choose_runtime(words, request);
  request.warnings = warnings_about(words, test);

  if (!words.has("--seed")) test = with_first_seed(test);
  const std::uint64_t usual_jobs = test.runtime == RuntimeKind::sim ? std::thread::hardware_concurrency() : 1;
  const bool logs = request.log_stderr || request.log_net_send || request.log_net_recv;  // the lines of several runs would mix
  request.jobs = logs ? 1 : jobs.value_or(std::clamp<std::uint64_t>(usual_jobs, 1, kJobsMax));
  return request;
}

std::vector<std::string> options_of(const Test& test) {
  const Test usual;
  std::vector<std::string> words{"-w", std::string(name_of(test.workload)), "--bin", test.bin};
  const auto add = [&](bool differs, const char* name, std::string_view value) {
    const bool is_drawn = test.swarm && std::count(std::begin(kDrawnOptions), std::end(kDrawnOptions), name) > 0;
    if (is_drawn ? test.given.contains(name) : differs) words.insert(words.end(), {name, std::string(value)});
  };
  const std::size_t nodes = test.nodes.size();
  const bool numbered = test.nodes == numbered_nodes(nodes);
  add(numbered, "--node-count", std::to_string(nodes));
  add(!numbered && test.nodes != usual.nodes, "--nodes", joined(test.nodes, ","));
  add(test.concurrency != nodes, "--concurrency",
      test.concurrency % nodes == 0 ? std::to_string(test.concurrency / nodes) + "n" : std::to_string(test.concurrency));
  add(test.time_limit != usual.time_limit, "--time-limit", std::to_string(test.time_limit / kSecond));
  add(test.rate != usual.rate, "--rate", exact_text(test.rate));
  add(test.key_count != usual.key_count, "--key-count", std::to_string(test.key_count));
  add(test.max_txn_length != usual.max_txn_length, "--max-txn-length", std::to_string(test.max_txn_length));
  add(test.max_writes_per_key != usual.max_writes_per_key, "--max-writes-per-key", std::to_string(test.max_writes_per_key));
  add(test.topology != usual.topology, "--topology", kTopologyNames[static_cast<std::size_t>(test.topology)]);
  add(test.latency != usual.latency, "--latency", std::to_string(test.latency / kMillisecond));
  add(test.latency_distribution != usual.latency_distribution, "--latency-dist",
      kLatencyDistributionNames[static_cast<std::size_t>(test.latency_distribution)]);
  add(!test.nemeses.empty(), "--nemesis", joined(test.nemeses, ",", nemesis_name));
  if (test.swarm) add(true, "--nemesis", test.swarm->text());
  for (const std::string& pattern : test.fail_on) add(true, "--fail-on", pattern);
  add(test.nemesis_interval != usual.nemesis_interval, "--nemesis-interval",
      exact_text(static_cast<double>(test.nemesis_interval) / kSecond));
  add(test.availability.has_value(), "--availability", test.availability == 1.0 ? "total" : exact_text(test.availability.value_or(0)));
  add(test.consistency_models != usual.consistency_models, "--consistency-models", joined(test.consistency_models, ","));
  add(test.runtime != usual.runtime, "--runtime", "real");
  add(true, "--seed", std::to_string(test.seed));
  return words;
}

}  // namespace clio::maelstrom::cli
