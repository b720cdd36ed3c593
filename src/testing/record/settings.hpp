#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/store/run/run.hpp"

namespace clio {

/// The kinds of things that Clio can test. A set of them is their sum.
using SubjectKinds = std::uint8_t;
inline constexpr SubjectKinds kProtocol = 1;     ///< a protocol of the included store
inline constexpr SubjectKinds kOwnServers = 2;   ///< the user's servers, which Clio starts
inline constexpr SubjectKinds kKnownSystem = 4;  ///< a store that Clio knows and starts
inline constexpr SubjectKinds kDeployment = 8;   ///< such a store that runs already
inline constexpr SubjectKinds kClientAlone = 16; ///< a client that finds its servers itself
inline constexpr SubjectKinds kCommand = 32;     ///< any command that writes a history
inline constexpr SubjectKinds kMaelstrom = 64;   ///< a program that speaks Maelstrom's protocol
inline constexpr SubjectKinds kStartedServers = kOwnServers | kKnownSystem, kWithClients = kStartedServers | kDeployment | kClientAlone;

// Headings in the help under which fields (fields.hpp) appear too.
inline constexpr std::string_view kSourceGroup = "Other stores", kRunningGroup = "Running servers", kWorkloadGroup = "Workload", kChecksGroup = "Checks of servers";

/// One thing that can be set of a run: by `clio record --NAME VALUE`, by a member of a scenario, by the gate's configuration.
/// The table is the only place where such names, their meaning and their checks stand.
struct Setting {
  std::string_view name;   ///< as on the command line, without dashes
  std::string_view type;   ///< what a value looks like: N, RATIO, "a|b|c"
  std::string_view group;  ///< the heading it stands under in help
  SubjectKinds kinds;      ///< those to which it means something
  std::string_view about;
  std::string (*read)(const run::Scenario&, const store::Setup&);
  std::optional<std::string> (*write)(run::Scenario&, store::Setup&, std::string_view value);

  [[nodiscard]] std::string get(const store::RunConfig& config) const { return read(config, config); }
  /// Sets it. Returns what was expected where `value` is wrong, else nothing.
  std::optional<std::string> set(store::RunConfig& config, std::string_view value) const { return write(config, config, value); }
  /// The same without the included store. Its own settings have their defaults, and their values are only checked.
  [[nodiscard]] std::string get(const run::Scenario& scenario) const { return read(scenario, {}); }
  std::optional<std::string> set(run::Scenario& scenario, std::string_view value) const;
};

/// All settings; "protocol" comes first, for it decides the defaults of others.
[[nodiscard]] std::span<const Setting> settings();
[[nodiscard]] const Setting* setting_named(std::string_view name);

/// The configuration of a protocol with its own defaults: the strongest read policy that it offers for a session that stays connected, and
/// operations that it takes.
[[nodiscard]] store::RunConfig default_config(const store::Entry& protocol);

/// Returns the same run, whose script, if it has one, is named without its directories.
[[nodiscard]] store::RunConfig without_directories(store::RunConfig config);

/// The workload that a client gets where nothing else is asked for.
[[nodiscard]] run::Scenario default_client_config();

/// The workload and the times that a started system gets where nothing else is asked for: a failover takes seconds.
[[nodiscard]] run::Scenario default_system_config();

/// Returns how long faults continue if the user has not said so: as long as in the `usual` scenario, and longer for a longer workload.
[[nodiscard]] run::Time default_duration(const run::Workload& workload, const run::Scenario& usual);
/// Returns the mean time between two operations of a session in microseconds, if the store responds at once.
[[nodiscard]] double mean_pause(const run::Workload& workload);

/// What is wrong with a configuration as a whole (a mutant or read policy that the protocol has not, quorums above the number of nodes, ...).
[[nodiscard]] std::optional<std::string> contradiction_in(const store::RunConfig& config);

/// Whether a gate may give the setting a list of values, from which each seed takes one.
[[nodiscard]] bool may_be_list(std::string_view setting);
/// Whether the run's swarm draws the setting unless it is given. So options that repeat the run must name it.
[[nodiscard]] bool is_drawn(const run::Scenario& config, std::string_view setting);

/// The settings that differ from the protocol's defaults, as options of `clio record`: "--protocol quorum --nodes 5 --seed 7".
enum class Seed : std::uint8_t { given, left_out };
[[nodiscard]] std::string options_of(const store::RunConfig& config, Seed seed = Seed::given);

}  // namespace clio
