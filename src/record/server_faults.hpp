#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/record/runtime.hpp"
#include "src/store/run/run.hpp"
#include "src/store/sim/network.hpp"

namespace clio {

/// Reads `--faults` for other people's servers. A failover takes seconds there, so faults come and go more slowly than in the included
/// store. It also reads what text_of() writes. The error says what was expected, or which fault needs the simulator.
[[nodiscard]] Result<store::Faults, std::string> faults_of_servers(std::string_view list, RuntimeKind runtime);

/// Names a fault in `config.faults` or `config.schedule` that the runtime cannot carry out.
[[nodiscard]] std::optional<std::string> beyond_runtime(const store::RunConfig& config, RuntimeKind runtime);

/// The given schedule, or else the one that the seed draws. With a single node, a partition cuts it off from its clients.
[[nodiscard]] std::vector<store::Fault> schedule_of_servers(const store::RunConfig& config);

/// The network that a FaultRunner breaks and that links_of() asks.
[[nodiscard]] store::Network network_of_servers(const store::RunConfig& config);

/// Decides the fate of all traffic; `trace` is left empty. Clients reach every node without faults, but a single node has the network's
/// faults between itself and its clients. `network` is borrowed. `now` is the clock of the schedule.
[[nodiscard]] Runtime::Links links_of(store::Network& network, const store::RunConfig& config, std::function<store::Time()> now);

}  // namespace clio
