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

#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"
#include "src/simulator/run/reading.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/servers/servers_to_run.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/testing/record/calibration.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

/// A shell command that writes a history. The placeholders {seed} and {out} are filled in for each run.
struct HistoryCommand {
  std::string line;
};

/// A program that speaks Maelstrom's protocol.
struct MaelstromProgram {
  std::string options;  ///< the options for `clio maelstrom test`, except the seed and the runtime; not yet expanded by the shell
};

/// Records which settings the user has set, and which vary by seed.
struct GivenSettings {
  run::SettingNames fixed = {};  ///< a swarm does not vary these settings
  /// The settings for which the user listed several values; each seed uses one of these values.
  std::vector<std::pair<std::string, std::vector<std::string>>> lists = {};
  bool fills_duration = false;  ///< if true, the number of operations is chosen to keep the clients busy for the whole run
  /// How many consecutive seeds share one start-up of the cluster. For example, with the value 10, seeds 1 to 10 use a cluster that was
  /// started with seed 1, and seeds 11 to 20 use one that was started with seed 2.
  std::uint64_t seeds_per_start = 1;
  Calibration calibration = {};  ///< the calibration results that the user supplied; they are not measured again
};

/// An entry of the `known` list, which describes a failure that does not fail a gate. A finding matches the entry if it satisfies every
/// non-empty field.
struct KnownFailure {
  std::string name = {};
  std::string log = {};                 ///< a pattern for the failure's log message, in the syntax of LinePatterns
  std::vector<std::string> as = {};     ///< the finding must be of one of these kinds, such as "exit" or the id of an anomaly
  std::vector<std::string> by = {};     ///< each of these kinds of fault must be necessary to reproduce the failure
  bool only = false;                    ///< if true, the kinds in `by` must also be sufficient; `by` may be empty
  std::vector<std::string> stack = {};  ///< the stack must begin with these frames, each given as a function, a file or a code location

  [[nodiscard]] bool needs_replays() const { return only || !by.empty(); }
  bool operator==(const KnownFailure&) const = default;
};

/// The requirements on a subject, over all its runs.
struct Expectation {
  std::vector<const Model*> keeps;   ///< the models that must be satisfied in every run
  std::vector<const Model*> caught;  ///< the models that must be violated in at least one run, to prove that the test can find bugs
  /// If true, the protocol's invariants must hold after every simulated step. For Maelstrom, every run must be valid.
  bool invariants = true;
  bool breaks_invariant = false;  ///< if true, at least one run must break an invariant; for Maelstrom, one run must be invalid
  bool available = true;          ///< if true, a run fails unless all requests get a response once the faults have healed
  std::string staleness = {};     ///< the bound for bounded-staleness, in the syntax of duration_of(); empty if that model is not checked
  bool majority = false;          ///< if true, a majority must serve requests while the other nodes stay partitioned
  std::vector<std::string> fail_on = {};  ///< no server may log a line that matches one of these patterns
  LogRules rules = {};
  std::vector<std::string> caught_as = {};  ///< a canary's violation must have one of these anomaly ids; if empty, any anomaly counts
  std::vector<std::string> caught_by = {};  ///< each of these kinds of fault must be necessary for the canary to fail
  std::vector<KnownFailure> known = {};
  /// True if `caught_as` or `caught_by` specifies how the canary must fail. In that case, exactly one failure must be expected: either one
  /// model in `caught`, or `breaks_invariant`.
  [[nodiscard]] bool names_mechanism() const { return !caught_as.empty() || !caught_by.empty(); }
  /// True if the model is in `keeps` or `caught`.
  [[nodiscard]] bool asks_about(const Model* model) const;
  bool operator==(const Expectation&) const = default;
};

struct TestLimits {
  std::chrono::milliseconds timeout{10'000};    ///< the time limit for checking one run's models
  std::size_t memory_mib = 2048;                ///< the memory limit for checking one run's models
  std::chrono::milliseconds run{120'000};       ///< the time limit for a run in a separate process
  std::chrono::milliseconds shrink{1'200'000};  ///< the time limit for shrinking one bug and for all other runs that investigate it
  /// If true, shrinking has a budget of simulated work, and `shrink` is only a safeguard. It is false if the user sets `shrink`.
  bool shrinks_briefly = true;
  LimitClock clock = LimitClock::work;  ///< measures `timeout`; real time only with --timeout
};

/// Describes one test, as read from the command line or from a gate's configuration. In both cases, description_rules.hpp validates it.
struct TestDescription {
  std::variant<store::Setup, ServersToRun, MaelstromProgram, HistoryCommand> what = {};
  RuntimeKind runtime = RuntimeKind::sim;
  run::Scenario scenario = {};  ///< the workload and the faults, before anything is generated from a seed
  GivenSettings given = {};
  Expectation expect = {};
  TestLimits limits = {};
  run::Reading reading = {};
  OwnFaultNames own_faults = kNoOwnFaults;                 ///< the names of the faults that the test's server file defines
  std::vector<std::vector<std::size_t>> role_counts = {};  ///< for each role, the node counts from which a seed chooses; empty if fixed

  [[nodiscard]] SubjectKinds kind() const;
  [[nodiscard]] bool is(SubjectKinds kinds) const { return (kind() & kinds) != 0; }
  [[nodiscard]] bool simulated() const { return runtime == RuntimeKind::sim; }
  /// If so, one clock has taken all times of a history, and no read can return a write from its future.
  [[nodiscard]] bool is_timed_by_clio() const { return !is(kCommand); }
  /// True if the run fails when a server exits unexpectedly or does not recover.
  [[nodiscard]] bool judges_servers() const { return is(simulated() ? kStartedServers : kOwnServers); }
  /// True if the user has set no limit on the time in which simulated servers must recover.
  [[nodiscard]] bool may_wait_longer() const {
    return simulated() && is(kStartedServers) && !given.fixed.contains("liveness") && !given.fixed.contains("recovery-limit");
  }
  /// Returns the script of the protocol that is tested, or null.
  [[nodiscard]] const store::Script* script() const { return is(kProtocol) ? std::get<store::Setup>(what).protocol->script : nullptr; }
  /// True if the protocol is a script that defines invariant(). Only the simulator calls that function.
  [[nodiscard]] bool has_script_invariant() const {
    return script() != nullptr && of_store().protocol->invariants(of_store().protocol_options());
  }
  /// servers() requires that `what` contains a ServersToRun. of_store() requires that it contains a store::Setup.
  [[nodiscard]] const ServersToRun& servers() const { return std::get<ServersToRun>(what); }
  [[nodiscard]] store::RunConfig of_store() const { return {scenario, std::get<store::Setup>(what)}; }
};

[[nodiscard]] TestDescription description_of(const store::RunConfig& config);
/// Returns a test with default settings. By default, the user's own servers run in the simulator, and a store that Clio starts through an
/// adapter runs in real time. `runtime` overrides this only if Clio starts the servers. Reads `servers.server_file`, if possible.
[[nodiscard]] TestDescription description_of(ServersToRun servers, std::optional<RuntimeKind> runtime = {});

/// The default prefix of every key in a store that Clio did not start.
inline constexpr const char* kOwnKeyPrefix = "clio-";

/// Explains why a value is invalid. Exactly one of the two fields is set.
struct WrongValue {
  std::string expected = {};  ///< describes the valid values, such as "a number from 1 to 100"
  std::string why = {};       ///< for a fault list: which item is invalid, and what was expected there
};
/// Sets the value, and marks the setting as fixed by the user.
[[nodiscard]] std::optional<WrongValue> set_setting(TestDescription& test, const Setting& setting, std::string_view value);
/// Returns the setting's value, or an empty string if it has none.
[[nodiscard]] std::string value_of(const TestDescription& test, const Setting& setting);

/// Returns how many operations keep the clients busy for all of `config.duration`.
[[nodiscard]] std::size_t operations_for_duration(const run::Scenario& config);

}  // namespace clio
