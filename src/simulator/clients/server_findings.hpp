#pragma once

#include <functional>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/run/finding.hpp"

namespace clio {

/// What a run shows wrong with its servers, apart from its history: assertions and exits by time, then a lack of service. Unless
/// `judges_servers`, they may exit and stay unavailable. `shown` makes a server's words fit for reports.
[[nodiscard]] std::vector<run::Finding> findings_of(const ClientRunResult& made, bool judges_servers,
                                                    const std::function<std::string(const std::string&)>& shown);

}  // namespace clio
