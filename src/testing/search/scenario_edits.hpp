#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/scenario/scenario.hpp"

// Functions that make a scenario smaller without running it. All of them require a scenario that lists its operations (`plan`) and its
// faults (`schedule`).
namespace clio::run {

/// Removes everything that begins after `end`. `invoked` comes from the scenario's run, and gives the start times of the operations.
[[nodiscard]] Scenario cut_at(Scenario scenario, Time end, std::span<const Invoked> invoked);
/// Removes the operations before `start` and the faults that have ended by then, and shortens the idle time before `start`.
[[nodiscard]] Scenario starting_at(Scenario scenario, Time start);
/// Heals all faults by `healed_at`, and removes those that begin later.
[[nodiscard]] Scenario healed_by(Scenario scenario, Time healed_at);

/// Returns the operation with its scheduled time set to its actual start time, so that removing other operations does not shift it.
[[nodiscard]] Call pinned(const Invoked& invoked);

/// Selects which operations to keep in addition to those of a counterexample. An operation without a key counts as accessing every key. The
/// counts `changes` and `calls` go backwards from the counterexample's last operation.
struct Around {
  std::size_t changes = 0;  ///< how many updates of the counterexample's keys to keep
  std::size_t calls = 0;    ///< how many operations of any type on the counterexample's keys to keep
  bool own_calls = false;   ///< keep all operations that the counterexample's sessions performed on its keys
  /// If true, keep the operations at which a session of the counterexample may have reconnected. These are the operations whose outcome
  /// differs from the session's previous outcome, such as ok after unknown.
  bool turning = false;
};
/// Returns a plan that contains only the counterexample and the context that `kept` selects. All operations keep their actual start times.
/// `core` lists the counterexample's operations as indices into `invoked`. It must be sorted and not empty.
[[nodiscard]] Plan calls_around(std::span<const Invoked> invoked, const std::vector<std::size_t>& core, const Around& kept);

/// Returns these times in ascending order: 0, the scenario's duration, the start of each operation, and the start and end of each fault.
[[nodiscard]] std::vector<Time> moments_of(const Scenario& scenario);
/// Limits the gaps between consecutive times of moments_of() to `gap_max`. Only gaps that begin in [from, to] are shortened. The order of
/// events is preserved.
[[nodiscard]] Scenario with_shorter_gaps(Scenario scenario, Time gap_max, Time from, Time to);
/// Adds `shift`, which may be negative, to all times from `from` on.
[[nodiscard]] Scenario shifted_from(Scenario scenario, Time from, Time shift);

/// Removes the sessions that have no operations, and renumbers the others from 0.
[[nodiscard]] Scenario without_idle_sessions(Scenario scenario);
/// Removes unused register keys and renumbers the others. If more than `keys_max` keys remain, the surplus keys are merged into the last
/// key.
[[nodiscard]] Scenario with_fewer_keys(Scenario scenario, std::size_t keys_max);

/// Reduces one group of the cluster (the nodes of one role) to its first `nodes` nodes, and removes the faults that affect the removed
/// nodes.
[[nodiscard]] Scenario on_fewer_nodes(Scenario scenario, std::size_t nodes, std::size_t group = 0);

/// A kind of fault that occurs at random instead of being scheduled. The function `calm` disables the fault in a scenario.
struct ChanceFault {
  std::string_view name;
  std::function<void(Scenario&)> calm;
  std::string_view kind = name;  ///< the name used in configurations
};
[[nodiscard]] std::span<const ChanceFault> chance_faults();

/// Returns the kinds of fault that hit the scenario's messages at random, such as "loss".
[[nodiscard]] std::vector<std::string> message_rates(const Scenario& scenario);
/// Replaces these rates and the scenario's message faults by `listed`, which comes from RunRecord::message_faults.
[[nodiscard]] Scenario with_message_faults(Scenario scenario, const std::vector<Fault>& listed);

/// A simplified copy of a scenario: either one ChanceFault is disabled, or one of the server file's `choices` is reset to its first value.
struct Calmer {
  std::string name;  ///< what was removed: the name of a ChanceFault, or a choice such as "{sync} = off"
  Scenario scenario;
};
/// Returns one Calmer for each ChanceFault that the scenario enables, and one for each entry of Scenario::choices.
[[nodiscard]] std::vector<Calmer> calmer_forms(const Scenario& scenario);

inline constexpr const char* kPowerFailure = "power failure";
/// Returns the kinds of fault that without_faults() accepts, apart from the names of the user's own faults.
[[nodiscard]] std::vector<std::string> kinds_of_faults();
/// Removes all faults of this kind. If `kind` is "power failure", the crashes remain, but become plain process kills that lose no data.
[[nodiscard]] Scenario without_faults(Scenario scenario, std::string_view kind);

/// The faults that rounds inject to hold nodes and messages up, apart from the rounds themselves.
inline constexpr Fault::Kind kPartsOfRounds[] = {Fault::Kind::pause, Fault::Kind::hold, Fault::Kind::reset};
/// Removes the rounds and these faults.
[[nodiscard]] Scenario without_parts_of_rounds(Scenario scenario);
/// Replaces all faults by one long outage of the node, which ends when the node last came back before `failed_at`. The outage is a crash if
/// the scenario has any. Returns `nullopt` if the node was never away.
[[nodiscard]] std::optional<Scenario> with_one_outage(Scenario scenario, Node node, Time failed_at);

/// Returns a hash of all parts of the scenario that the functions in this file can change.
[[nodiscard]] std::size_t fingerprint_of(const Scenario& scenario);

}  // namespace clio::run
