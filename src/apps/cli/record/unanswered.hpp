#pragma once

#include <functional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "src/simulator/clients/client_run.hpp"

namespace clio {

/// Returns a warning if most operations did not succeed, or if no update did. Otherwise returns an empty list. The first line is a summary,
/// and the other lines give the most frequent reasons for failure. `without_secrets` must hide the passwords in a reason; it is called
/// before the reason is truncated.
[[nodiscard]] std::vector<std::string> unanswered_warning(const ClientRunResult& run, const History& history,
                                                          const std::function<std::string(std::string)>& without_secrets);

}  // namespace clio
