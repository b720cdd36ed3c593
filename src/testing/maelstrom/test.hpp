#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/value.hpp"
#include "src/simulator/run/random.hpp"
#include "src/simulator/run/scenario.hpp"
#include "src/simulator/run/world.hpp"
#include "src/simulator/runtime/runtime.hpp"

/// Tests of programs that speak Maelstrom's protocol (docs/maelstrom.md).
namespace clio::maelstrom {

using run::Call, run::Fault, run::kMillisecond, run::kSecond, run::Scenario;
/// Microseconds.
using Micros = run::Time;

enum class Workload : std::uint8_t {
  echo,
  unique_ids,
  broadcast,
  g_set,
  g_counter,
  pn_counter,
  lin_kv,
  txn_list_append,
  txn_rw_register,
  kafka
};
enum class LatencyDistribution : std::uint8_t { constant, uniform, exponential };
enum class Topology : std::uint8_t { grid, line, total, tree, tree2, tree3, tree4 };

// The names on the command line, in the order of the enumerators.
inline constexpr std::string_view kWorkloadNames[] = {"echo",       "unique-ids", "broadcast",       "g-set",           "g-counter",
                                                      "pn-counter", "lin-kv",     "txn-list-append", "txn-rw-register", "kafka"};
inline constexpr std::string_view kLatencyDistributionNames[] = {"constant", "uniform", "exponential"};
inline constexpr std::string_view kTopologyNames[] = {"grid", "line", "total", "tree", "tree2", "tree3", "tree4"};
inline constexpr std::string_view kServiceNames[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};
[[nodiscard]] inline std::string_view name_of(Workload workload) { return kWorkloadNames[static_cast<std::size_t>(workload)]; }

/// The kinds of faults that nodes can get. Nodes are places in Test::nodes.
[[nodiscard]] std::vector<Fault::Kind> nemeses();
/// In Maelstrom's words, which have "kill" for a crash.
[[nodiscard]] std::string_view nemesis_name(Fault::Kind kind);
[[nodiscard]] std::vector<std::string_view> nemesis_names();
/// It takes Clio's words too.
[[nodiscard]] std::optional<Fault::Kind> nemesis_named(std::string_view name);

/// An operation in Jepsen's words.
struct Invocation {
  std::size_t worker = 0;
  std::string f;     ///< as in the history: "broadcast", "cas", "txn"
  Value value = {};  ///< with strings for keywords: [["append", 1, 2], ["r", 1, null]]
  bool final = false;
};
/// An operation of the main phase as a call of a scenario, and back. Its worker invokes it at `at`, or as soon after that as it is free.
[[nodiscard]] Call call_of(Micros at, Invocation invocation);
[[nodiscard]] Invocation invocation_of(const Call& call);

/// Everything that decides a run. The defaults are Maelstrom's.
struct Test {
  std::string bin;  ///< as it was given
  std::vector<std::string> arguments = {};
  Workload workload = Workload::lin_kv;
  std::vector<std::string> nodes = {"n1", "n2", "n3", "n4", "n5"};
  std::size_t concurrency = 5;  ///< workers; worker i talks to node i modulo the number of nodes
  Micros time_limit = 60 * kSecond;
  double rate = 5;
  Micros latency = 0;
  LatencyDistribution latency_distribution = LatencyDistribution::constant;
  std::vector<Fault::Kind> nemeses = {};
  Micros nemesis_interval = 10 * kSecond;
  Topology topology = Topology::grid;
  std::optional<double> availability = {};  ///< "total" is 1
  std::vector<std::string> consistency_models = {"strict-serializable"};
  std::size_t key_count = 10, max_txn_length = 4, max_writes_per_key = 16;

  std::vector<std::string> fail_on = {};  ///< as LinePatterns takes them

  /// Instead of `nemeses`. It draws the faults, and the workload's and the network's options that are not `given` (swarm.hpp).
  std::optional<run::Swarm> swarm = {};
  run::SettingNames given = {};                   ///< options, with their dashes
  std::optional<std::vector<Fault>> faults = {};  ///< instead of those that the seed draws

  std::uint64_t seed = 1;  ///< set it with with_seed()
  RuntimeKind runtime = RuntimeKind::sim;
  /// Instead of the operations and faults that the seed draws, and of `time_limit`. It has a plan and a schedule, both by time. They are
  /// those of the main phase, and the final phase follows as in any run.
  std::optional<Scenario> scenario = {};

  [[nodiscard]] Micros duration() const { return scenario ? scenario->duration : time_limit; }
  /// The given scenario with the test's seed, or else one that leaves calls and faults to the seed.
  [[nodiscard]] Scenario as_scenario() const;

  /// What one part draws does not move what another draws.
  enum class Stream : std::uint8_t { operations = 101, faults, network, services };
  [[nodiscard]] run::Random random(Stream stream) const { return run::Random(seed).fork(static_cast<std::uint64_t>(stream)); }
};

}  // namespace clio::maelstrom
