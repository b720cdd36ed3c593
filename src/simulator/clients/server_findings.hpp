#pragma once

#include <functional>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/run/finding.hpp"

namespace clio {

/// Returns the failures of a run's servers, not including violations in the history. Failed assertions and unexpected server exits come
/// first, in chronological order, and unavailability comes last. Pass false for `judges_servers` to omit exits and a failure to recover.
/// `shown` sanitises a server's output for reports.
[[nodiscard]] std::vector<run::Finding> findings_of(const ClientRunResult& made, bool judges_servers,
                                                    const std::function<std::string(const std::string&)>& shown);

}  // namespace clio
