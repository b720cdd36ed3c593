#pragma once

#include <functional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "src/simulator/clients/client_run.hpp"

namespace clio {

/// If most operations did not succeed, or no update succeeded, returns the lines of a warning that the run tested little. Otherwise the
/// result is empty. The first line is a summary, and the other lines list the most frequent reasons why operations did not succeed. Each
/// reason passes through `without_secrets` before it is truncated.
[[nodiscard]] std::vector<std::string> unanswered_warning(const ClientRunResult& run, const History& history,
                                                          const std::function<std::string(std::string)>& without_secrets);

}  // namespace clio
