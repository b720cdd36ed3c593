#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"
#include "src/record/runtime.hpp"
#include "src/store/sim/random.hpp"

/// Tests of programs that speak Maelstrom's protocol (docs/maelstrom.md).
namespace clio::maelstrom {

using store::kMillisecond, store::kSecond;
/// Microseconds.
using Micros = store::Time;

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
enum class Nemesis : std::uint8_t { partition, kill, pause, loss, duplication, clock };
enum class LatencyDistribution : std::uint8_t { constant, uniform, exponential };
enum class Topology : std::uint8_t { grid, line, total, tree, tree2, tree3, tree4 };

// The names on the command line, in the order of the enumerators.
inline constexpr std::string_view kWorkloadNames[] = {"echo",       "unique-ids", "broadcast",       "g-set",           "g-counter",
                                                      "pn-counter", "lin-kv",     "txn-list-append", "txn-rw-register", "kafka"};
inline constexpr std::string_view kNemesisNames[] = {"partition", "kill", "pause", "loss", "duplication", "clock"};
inline constexpr std::string_view kLatencyDistributionNames[] = {"constant", "uniform", "exponential"};
inline constexpr std::string_view kTopologyNames[] = {"grid", "line", "total", "tree", "tree2", "tree3", "tree4"};
inline constexpr std::string_view kServiceNames[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};
[[nodiscard]] inline std::string_view name_of(Workload workload) { return kWorkloadNames[static_cast<std::size_t>(workload)]; }
[[nodiscard]] inline std::string_view name_of(Nemesis nemesis) { return kNemesisNames[static_cast<std::size_t>(nemesis)]; }

/// One thing that goes wrong for a while. Times count from the beginning of the main phase. Nodes are places in Test::nodes.
struct Fault {
  Nemesis kind = Nemesis::partition;
  Micros at = 0, until = 0;
  std::vector<std::size_t> nodes = {};                            ///< kill, pause, clock
  std::vector<std::pair<std::size_t, std::size_t>> blocked = {};  ///< partition: sender and receiver, sorted
  double ratio = 0;                                               ///< loss, duplication: of the messages between nodes
  Micros jump = 0;                                                ///< clock: how far the wall clocks are ahead; may be negative
  friend bool operator==(const Fault&, const Fault&) = default;
};

/// An operation of the main phase. It is invoked at `at`, or as soon after that as its worker is free.
struct Planned {
  Micros at = 0;  ///< from the beginning of the main phase
  std::size_t worker = 0;
  std::string f;  ///< as in the history: "broadcast", "cas", "txn"
  Value value;    ///< of the invocation, with strings for keywords: [["append", 1, 2], ["r", 1, null]]
  friend bool operator==(const Planned&, const Planned&) = default;
};

/// The main phase as data, so that parts of it can be left out. The final phase follows as in any run.
struct Scenario {
  Micros duration = 0;
  std::vector<Planned> operations;  ///< by time
  std::vector<Fault> faults;        ///< by time
  friend bool operator==(const Scenario&, const Scenario&) = default;
};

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
  std::vector<Nemesis> nemeses = {};
  Micros nemesis_interval = 10 * kSecond;
  Topology topology = Topology::grid;
  std::optional<double> availability = {};  ///< "total" is 1
  std::vector<std::string> consistency_models = {"strict-serializable"};
  std::size_t key_count = 10, max_txn_length = 4, max_writes_per_key = 16;

  std::uint64_t seed = 1;
  RuntimeKind runtime = RuntimeKind::sim;
  std::optional<Scenario> scenario = {};  ///< instead of the operations and faults that the seed draws, and of `time_limit`

  [[nodiscard]] Micros duration() const { return scenario ? scenario->duration : time_limit; }

  /// What one part draws does not move what another draws.
  enum class Stream : std::uint8_t { operations = 101, faults, network, services };
  [[nodiscard]] store::Random random(Stream stream) const { return store::Random(seed).fork(static_cast<std::uint64_t>(stream)); }
};

}  // namespace clio::maelstrom
