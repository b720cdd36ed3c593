#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/scenario.hpp"

// Ways to make a scenario smaller. None of them runs it. Precondition of all: it has a plan and a schedule.
namespace clio::run {

/// Without what begins after `end`. `invoked` is from its run, and says when calls began.
[[nodiscard]] Scenario cut_at(Scenario scenario, Time end, std::span<const Invoked> invoked);
/// Without the calls before `start` and the faults that are over by then. Idle time before `start` is shortened.
[[nodiscard]] Scenario starting_at(Scenario scenario, Time start);
/// No fault lasts beyond `healed_at`, or begins later.
[[nodiscard]] Scenario healed_by(Scenario scenario, Time healed_at);

/// The call, due at the moment at which it began. So leaving out another call does not move it.
[[nodiscard]] Call pinned(const Invoked& invoked);

/// What is kept besides the calls of a counterexample. A call that names no key counts as being on every key.
struct Around {
  std::size_t changes = 0;  ///< so many of the last calls that may change its keys
  std::size_t calls = 0;    ///< so many of the last calls on its keys
  bool own_calls = false;   ///< all that its sessions have done with its keys
  bool turning = false;     ///< their calls that ended otherwise than the one before, so that a client may have reconnected
};
/// The counterexample and some calls before its end, all pinned. `core` are places in `invoked`, in ascending order, and at least one.
[[nodiscard]] Plan calls_around(std::span<const Invoked> invoked, const std::vector<std::size_t>& core, const Around& kept);

/// 0, the duration and every time at which something begins or ends, in ascending order.
[[nodiscard]] std::vector<Time> moments_of(const Scenario& scenario);
/// Every gap between two moments that begins in [from, to] becomes `gap_max` at most. The order of all moments stays.
[[nodiscard]] Scenario with_shorter_gaps(Scenario scenario, Time gap_max, Time from, Time to);

/// The sessions that have calls become the first ones, and the others go.
[[nodiscard]] Scenario without_idle_sessions(Scenario scenario);
/// Likewise the keys of registers. Those from the `keys_max`-th on become one.
[[nodiscard]] Scenario with_fewer_keys(Scenario scenario, std::size_t keys_max);

/// With only the first so many nodes of a group of its cluster, and without the faults that hit the others.
[[nodiscard]] Scenario on_fewer_nodes(Scenario scenario, std::size_t nodes, std::size_t group = 0);

/// A kind of fault that is in no schedule, and how it is turned off.
struct ChanceFault {
  std::string_view name;
  std::function<void(Scenario&)> calm;
  std::string_view kind = name;  ///< as a configuration names it
};
[[nodiscard]] std::span<const ChanceFault> chance_faults();

/// A scenario without one thing that lasts all its run.
struct Calmer {
  std::string name;  ///< of a ChanceFault, or "{sync} = off" for a choice
  Scenario scenario;
};
/// One for each such fault or choice that the scenario has.
[[nodiscard]] std::vector<Calmer> calmer_forms(const Scenario& scenario);

inline constexpr const char* kPowerFailure = "power failure";
/// What without_faults() takes, besides the names of the user's own faults.
[[nodiscard]] std::vector<std::string> kinds_of_faults();
/// Without any fault of this kind. Without "power failure", each crash is only a kill.
[[nodiscard]] Scenario without_faults(Scenario scenario, std::string_view kind);

/// Covers all that these edits change.
[[nodiscard]] std::size_t fingerprint_of(const Scenario& scenario);

}  // namespace clio::run
