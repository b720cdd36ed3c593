#pragma once

#include <functional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "src/simulator/clients/client_run.hpp"

namespace clio {

/// Warns of a run that shows little, because most of its operations or all of its updates did not succeed. The first line says so, and
/// the others give the most frequent reasons. Empty for any other run. `without_secrets` sees each reason before it is shortened.
[[nodiscard]] std::vector<std::string> unanswered_warning(const ClientRunResult& run, const History& history,
                                                          const std::function<std::string(std::string)>& without_secrets);

}  // namespace clio
