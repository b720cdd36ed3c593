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

/// Returns the kinds of fault that can be injected into nodes. Faults identify nodes by their index in Test::nodes.
[[nodiscard]] std::vector<Fault::Kind> nemeses();
/// Returns Maelstrom's name for the fault. Maelstrom calls a crash "kill".
[[nodiscard]] std::string_view nemesis_name(Fault::Kind kind);
[[nodiscard]] std::vector<std::string_view> nemesis_names();
/// Accepts both Maelstrom's and Clio's names.
[[nodiscard]] std::optional<Fault::Kind> nemesis_named(std::string_view name);

/// An operation in Jepsen's representation.
struct Invocation {
  std::size_t worker = 0;
  std::string f;     ///< as in the history: "broadcast", "cas", "txn"
  Value value = {};  ///< keywords are represented as strings: [["append", 1, 2], ["r", 1, null]]
  bool final = false;
};
/// call_of() and invocation_of() convert between an operation of the main phase and a scenario's Call. The worker invokes the operation at
/// time `at`, or as soon afterwards as it is idle.
[[nodiscard]] Call call_of(Micros at, Invocation invocation);
[[nodiscard]] Invocation invocation_of(const Call& call);

/// All settings that determine a run. The defaults are Maelstrom's.
struct Test {
  std::string bin;  ///< the path as the user typed it
  std::vector<std::string> arguments = {};
  Workload workload = Workload::lin_kv;
  std::vector<std::string> nodes = {"n1", "n2", "n3", "n4", "n5"};
  std::size_t concurrency = 5;  ///< the number of workers; worker i uses node i modulo the number of nodes
  Micros time_limit = 60 * kSecond;
  double rate = 5;
  Micros latency = 0;
  LatencyDistribution latency_distribution = LatencyDistribution::constant;
  std::vector<Fault::Kind> nemeses = {};
  Micros nemesis_interval = 10 * kSecond;
  Topology topology = Topology::grid;
  std::optional<double> availability = {};  ///< the fraction of the operations that must succeed; --availability total is 1
  std::vector<std::string> consistency_models = {"strict-serializable"};
  std::size_t key_count = 10, max_txn_length = 4, max_writes_per_key = 16;

  std::vector<std::string> fail_on = {};  ///< patterns in the syntax of LinePatterns

  /// If a swarm is set, `nemeses` is ignored. From the seed, the swarm generates the faults, and also those workload and network options
  /// that are not listed in `given` (swarm.hpp).
  std::optional<run::Swarm> swarm = {};
  run::SettingNames given = {};                   ///< the options that the user passed, with their dashes
  std::optional<std::vector<Fault>> faults = {};  ///< if set, these are injected instead of faults generated from the seed

  std::uint64_t seed = 1;  ///< use with_seed() to change it
  RuntimeKind runtime = RuntimeKind::sim;
  /// If set, the run replays this scenario: it ignores `time_limit`, and generates no operations or faults from the seed. The scenario's
  /// plan and schedule are both present and sorted by time. They cover only the main phase; the final phase follows as in any run.
  std::optional<Scenario> scenario = {};

  [[nodiscard]] Micros duration() const { return scenario ? scenario->duration : time_limit; }
  /// Returns `scenario` with the test's seed. If `scenario` is not set, it returns a scenario that generates its operations and faults from
  /// the seed.
  [[nodiscard]] Scenario as_scenario() const;

  /// Each component has its own stream of random numbers, so a component that consumes more numbers does not affect the others.
  enum class Stream : std::uint8_t { operations = 101, faults, network, services };
  [[nodiscard]] run::Random random(Stream stream) const { return run::Random(seed).fork(static_cast<std::uint64_t>(stream)); }
};

}  // namespace clio::maelstrom
