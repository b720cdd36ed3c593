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

/// Reads `--faults` for other people's servers. A failover takes seconds there, so faults come and go more slowly than in the included
/// store. It also reads what text_of() writes. The error says what was expected, or which fault needs the simulator.
/// `own` names the faults of the server file. If they are not known, every unknown name counts as one.
[[nodiscard]] Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime,
                                                                 const OwnFaultNames& own = kNoOwnFaults);

/// Whether a list of faults gives the word a meaning without any server file.
[[nodiscard]] bool is_name_of_fault(std::string_view word);

/// Names a fault in `config.faults` or `config.schedule` that the runtime cannot carry out.
[[nodiscard]] std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime);

/// The given schedule without its held threads, or else the one that the seed draws. With a single node, a partition cuts it off from its
/// clients.
[[nodiscard]] std::vector<run::Fault> schedule_of_servers(const run::Scenario& config, const run::Changes& changes = run::kNoChanges);

/// The clients of a single node count as a second node of the network.
[[nodiscard]] inline std::size_t ends_of_network(const run::Scenario& config) { return std::max<std::size_t>(2, config.nodes); }

/// What a run with Scenario::majority_serves lacks: "at least 3 nodes".
[[nodiscard]] std::optional<std::string> need_of_majority(const run::Scenario& config);
/// The largest minority of each role. Nodes that have lost data come first.
[[nodiscard]] run::NodeSet minority_to_cut(const run::Scenario& config, const std::vector<run::Fault>& met);

/// The network that a FaultRunner breaks and that links_of() asks.
[[nodiscard]] run::Network network_of_servers(const run::Scenario& config);

/// Decides the fate of all traffic; `trace` is left empty. Only a partition with clients comes between these and the nodes, but a single
/// node has all the network's faults between itself and its clients. `network` is borrowed. `now` is the clock of the schedule.
[[nodiscard]] Runtime::Links links_of(run::Network& network, const run::Scenario& config, const std::function<run::Time()>& now);

}  // namespace clio
