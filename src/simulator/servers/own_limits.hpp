#pragma once

#include <optional>

#include "src/simulator/clients/client_run.hpp"

namespace clio {

/// Removes the failures that one of Clio's own limits may have caused, and names that limit in ClientRunResult::own_limit. `since` is
/// Runtime::limited_since() on the history's clock.
void set_aside_failures_at_limits(ClientRunResult& result, std::optional<run::Time> since);

}  // namespace clio
