#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/run/network.hpp"
#include "src/simulator/run/scenario.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {

using OwnFaultNames = std::optional<std::vector<std::string>>;
inline const OwnFaultNames kNoOwnFaults = std::vector<std::string>();

/// Parses a list of faults for the user's servers: the value of `--faults`, or the output of text_of(). By default, faults are rarer and
/// last longer than for Clio's own built-in store, because real servers take seconds to fail over. The error says what was expected, or
/// which fault needs the simulator. `own` lists the server file's user-defined faults. If `own` is `nullopt`, every unknown name is treated
/// as a user-defined fault.
[[nodiscard]] Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime,
                                                                 const OwnFaultNames& own = kNoOwnFaults);

/// True if the word has a built-in meaning in fault lists, independent of any server file.
[[nodiscard]] bool is_name_of_fault(std::string_view word);

/// Returns an error if `config.faults` or `config.schedule` contains a fault that the runtime does not support.
[[nodiscard]] std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime);

/// Returns the scenario's fault schedule, without its `threads` faults. If the scenario has no schedule, generates one from the seed. If
/// there is only one node, partitions disconnect that node from its clients.
[[nodiscard]] std::vector<run::Fault> schedule_of_servers(const run::Scenario& config, const run::Changes& changes = run::kNoChanges);

/// Returns the number of endpoints in the network. If there is only one node, its clients count as a second endpoint.
[[nodiscard]] inline std::size_t ends_of_network(const run::Scenario& config) { return std::max<std::size_t>(2, config.nodes); }

/// If the scenario is not suitable for the check Scenario::majority_serves, returns what the check needs, such as "at least 3 nodes".
/// Otherwise returns `nullopt`.
[[nodiscard]] std::optional<std::string> need_of_majority(const run::Scenario& config);
/// Chooses the nodes to disconnect for the check Scenario::majority_serves: the largest possible minority of each role. `met` lists the
/// faults that have occurred; nodes that lost data in them are preferred.
[[nodiscard]] run::NodeSet minority_to_cut(const run::Scenario& config, const std::vector<run::Fault>& met);

/// Creates the network that FaultRunner injects faults into and that links_of() consults.
[[nodiscard]] run::Network network_of_servers(const run::Scenario& config);

/// Returns the hooks that decide whether each packet is delivered, delayed or dropped. Links::trace is left empty. `network` is borrowed,
/// and `now` returns the time in the fault schedule. With several nodes, client traffic is affected only by partitions that include
/// clients. With one node, all network faults affect it.
[[nodiscard]] Runtime::Links links_of(run::Network& network, const run::Scenario& config, const std::function<run::Time()>& now);

}  // namespace clio
