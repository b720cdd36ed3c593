#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/run/network.hpp"
#include "src/run/scenario.hpp"
#include "src/runtime/runtime.hpp"

namespace clio {

/// Reads `--faults` for other people's servers. A failover takes seconds there, so faults come and go more slowly than in the included
/// store. It also reads what text_of() writes. The error says what was expected, or which fault needs the simulator.
[[nodiscard]] Result<run::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime);

/// Names a fault in `config.faults` or `config.schedule` that the runtime cannot carry out.
[[nodiscard]] std::optional<std::string> beyond_runtime(const run::Scenario& config, RuntimeKind runtime);

/// The given schedule, or else the one that the seed draws. With a single node, a partition cuts it off from its clients.
[[nodiscard]] std::vector<run::Fault> schedule_of_servers(const run::Scenario& config);

/// The network that a FaultRunner breaks and that links_of() asks.
[[nodiscard]] run::Network network_of_servers(const run::Scenario& config);

/// Decides the fate of all traffic; `trace` is left empty. Clients reach every node without faults, but a single node has the network's
/// faults between itself and its clients. `network` is borrowed. `now` is the clock of the schedule.
[[nodiscard]] Runtime::Links links_of(run::Network& network, const run::Scenario& config, std::function<run::Time()> now);

}  // namespace clio
