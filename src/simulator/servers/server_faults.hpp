#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/faults/network.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio {

using OwnFaultNames = std::optional<std::vector<std::string>>;
inline const OwnFaultNames kNoOwnFaults = std::vector<std::string>();

/// Parses a list of faults for the user's servers, such as the value of `--faults` or the output of run::text_of(). Fails if the list is
/// malformed, or if `runtime` does not support one of the faults. By default, faults are rarer and longer than for the included store,
/// because real servers take seconds to fail over.
/// `own` lists the server file's user-defined faults. If it is `nullopt`, every unknown name is treated as a user-defined fault.
[[nodiscard]] Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime,
                                                                 const OwnFaultNames& own = kNoOwnFaults);

/// True if the word is reserved in fault lists, so that a server file cannot use it as the name of a user-defined fault.
[[nodiscard]] bool is_name_of_fault(std::string_view word);

/// Returns an error if `config.faults` or `config.schedule` contains a fault that the runtime does not support.
[[nodiscard]] std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime);

/// Returns the scenario's fault schedule without its `threads` faults. If the scenario has no schedule, a schedule is generated from the
/// seed. In a run with only one node, the generated partitions separate that node from its clients.
[[nodiscard]] std::vector<run::Fault> schedule_of_servers(const run::Scenario& config, const run::Changes& changes = run::kNoChanges);

/// Returns the number of endpoints in the network. If there is only one node, its clients count as a second endpoint.
[[nodiscard]] inline std::size_t ends_of_network(const run::Scenario& config) { return std::max<std::size_t>(2, config.nodes); }

/// Checks that the scenario has enough nodes and clients to test whether a majority stays available (Scenario::majority_serves). Returns
/// the unmet requirement, such as "at least 3 nodes", or `nullopt`.
[[nodiscard]] std::optional<std::string> need_of_majority(const run::Scenario& config);
/// Chooses the nodes to disconnect when Clio checks that a majority stays available (Scenario::majority_serves). The result is the largest
/// possible minority of each role. `met` lists the faults that have occurred; nodes that lost data in those faults are chosen first.
[[nodiscard]] run::NodeSet minority_to_cut(const run::Scenario& config, const std::vector<run::Fault>& met);

/// Creates the network that FaultRunner injects faults into and that links_of() consults.
[[nodiscard]] run::Network network_of_servers(const run::Scenario& config);

/// Returns the hooks that decide whether each packet is delivered, delayed or dropped. Links::trace is left empty. `network` is borrowed,
/// and `now` returns the time in the fault schedule.
/// Client traffic is normally affected only by partitions that include clients. If there is only one node, every network fault applies to
/// client traffic.
[[nodiscard]] Runtime::Links links_of(run::Network& network, const run::Scenario& config, const std::function<run::Time()>& now);

}  // namespace clio
