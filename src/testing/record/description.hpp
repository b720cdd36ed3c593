#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/simulator/run/reading.hpp"
#include "src/simulator/run/world.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/servers/servers_to_run.hpp"
#include "src/testing/record/calibration.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

/// Any shell command that writes a history: {seed} and {out} are filled in.
struct HistoryCommand {
  std::string line;
};

/// A program that speaks Maelstrom's protocol.
struct MaelstromProgram {
  std::string options;  ///< of `clio maelstrom test`, without seed and runtime. Only a shell knows what they come to
};

/// What the user has said of the settings, and what each seed draws.
struct GivenSettings {
  run::SettingNames fixed = {};                                              ///< a swarm does not draw these
  std::vector<std::pair<std::string, std::vector<std::string>>> lists = {};  ///< each seed takes one of the values; all are valid
  bool fills_duration = false;                                               ///< the number of operations follows from the duration
  std::uint64_t seeds_per_start = 1;  ///< of servers: seeds 1 to this have the start of seed 1, the next that of seed 2
  Calibration calibration = {};       ///< these values are not measured again
};

/// A failure that does not fail a gate. A finding matches if it meets each member that is not empty.
struct KnownFailure {
  std::string name = {};
  std::string log = {};                 ///< as LinePatterns takes it
  std::vector<std::string> as = {};     ///< the ids of anomalies, or of other kinds of finding; it must be one of them
  std::vector<std::string> by = {};     ///< its smallest run must need each of these kinds of fault
  bool only = false;                    ///< instead, the run must need exactly the kinds in `by`, which may be none
  std::vector<std::string> stack = {};  ///< its first frames, each by its function, file or place

  [[nodiscard]] bool needs_replays() const { return only || !by.empty(); }
  bool operator==(const KnownFailure&) const = default;
};

/// What a subject must be, over all its runs.
struct Expectation {
  std::vector<const Model*> keeps;   ///< satisfied in every run
  std::vector<const Model*> caught;  ///< violated in some run: a checker that never fails proves nothing
  bool invariants = true;  ///< the protocol's invariants must hold after every step (simulated); of maelstrom: every run must be valid
  bool breaks_invariant = false;  ///< instead: some run must break one; of maelstrom: some run must be invalid
  bool available = true;          ///< once faults have healed, everything must be answered
  std::string staleness = {};     ///< the bound of bounded-staleness, as duration_of() reads it; empty unless that model is asked about
  bool majority = false;          ///< a majority must serve while the others stay cut off
  std::vector<std::string> fail_on = {};  ///< no server may log one of these
  LogRules rules = {};
  std::vector<std::string> caught_as = {};  ///< a canary's violation must be one of these anomalies, by their ids; empty: any
  std::vector<std::string> caught_by = {};  ///< its smallest run must need each of these kinds of fault
  std::vector<KnownFailure> known = {};
  /// If so, the case is a canary that is caught at one model, or at an invariant alone.
  [[nodiscard]] bool names_mechanism() const { return !caught_as.empty() || !caught_by.empty(); }
  /// Whether the model is to be kept or caught.
  [[nodiscard]] bool asks_about(const Model* model) const;
  bool operator==(const Expectation&) const = default;
};

struct TestLimits {
  std::chrono::milliseconds timeout{10'000};  ///< of deciding one run's models
  std::size_t memory_mib = 2048;              ///< of the same
  std::chrono::milliseconds run{120'000};     ///< of one run that is a process
  std::chrono::milliseconds shrink{30'000};   ///< of all further runs for one bug
  bool shrinks_briefly = true;                ///< `shrink` is not given, so the cost of the find limits shrinking too
};

/// One test. The command line and a gate's configuration are two readers of it, and description_rules.hpp validates it for both.
struct TestDescription {
  std::variant<store::Setup, ServersToRun, MaelstromProgram, HistoryCommand> what = {};
  RuntimeKind runtime = RuntimeKind::sim;
  run::Scenario scenario = {};  ///< the workload and the faults, before a seed has drawn anything
  GivenSettings given = {};
  Expectation expect = {};
  TestLimits limits = {};
  run::Reading reading = {};
  OwnFaultNames own_faults = kNoOwnFaults;                 ///< of its server file
  std::vector<std::vector<std::size_t>> role_counts = {};  ///< for each role of the scenario; each seed takes one. Empty: they are fixed

  [[nodiscard]] SubjectKinds kind() const;
  [[nodiscard]] bool is(SubjectKinds kinds) const { return (kind() & kinds) != 0; }
  [[nodiscard]] bool simulated() const { return runtime == RuntimeKind::sim; }
  /// Whether a server that ends by itself or does not recover fails the run.
  [[nodiscard]] bool judges_servers() const { return is(simulated() ? kStartedServers : kOwnServers); }
  /// Precondition: it is of that kind.
  [[nodiscard]] const ServersToRun& servers() const { return std::get<ServersToRun>(what); }
  [[nodiscard]] store::RunConfig of_store() const { return {scenario, std::get<store::Setup>(what)}; }
};

[[nodiscard]] TestDescription description_of(const store::RunConfig& config);
/// A test with all defaults. Without a runtime, only the user's own servers are simulated. It reads the server file, if it can.
[[nodiscard]] TestDescription description_of(ServersToRun servers, std::optional<RuntimeKind> runtime = {});

/// The start of every key in a store that Clio did not start.
inline constexpr const char* kOwnKeyPrefix = "clio-";

/// Why a value cannot be set. One of the two is empty.
struct WrongValue {
  std::string expected = {};  ///< "a number from 1 to 100"
  std::string why = {};       ///< of a list of faults: which item is wrong, and what was expected there
};
/// Sets it, and marks it as given.
[[nodiscard]] std::optional<WrongValue> set_setting(TestDescription& test, const Setting& setting, std::string_view value);
/// Empty if it has no value.
[[nodiscard]] std::string value_of(const TestDescription& test, const Setting& setting);

/// How many operations keep the clients busy for all of `config.duration`.
[[nodiscard]] std::size_t operations_for_duration(const run::Scenario& config);

}  // namespace clio
