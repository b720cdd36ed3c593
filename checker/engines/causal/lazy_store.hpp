#pragma once

#include <optional>

#include "checker/engines/causal/arrivals.hpp"
#include "checker/engines/causal/sources.hpp"
#include "checker/limits.hpp"

namespace clio::causal {

/// Simulates a store that delivers as few writes as it can, and returns the writes that its reads returned. They are a guess that a theory
/// has to judge. Returns nothing if the simulation gave up.
/// `likeliest` holds a candidate for every read that has one. Cost: O(n log n) time and O(n) memory.
[[nodiscard]] std::optional<Sources> sources_of_lazy_store(const Candidates& candidates, Replication replication, const Sources& likeliest,
                                                           Budget& budget);

}  // namespace clio::causal
