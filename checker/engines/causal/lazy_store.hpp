#pragma once

#include <optional>

#include "checker/engines/causal/arrivals.hpp"
#include "checker/engines/causal/sources.hpp"
#include "checker/limits.hpp"

namespace clio::causal {

/// Guesses the source of each read by simulating a store that replicates as few writes as possible. The caller must check the guess against
/// the model. Returns `nullopt` if the simulation gave up.
/// `likeliest` must assign a source to every read that has a possible source. Cost: O(n log n) time and O(n) memory.
[[nodiscard]] std::optional<Sources> sources_of_lazy_store(const Candidates& candidates, Replication replication, const Sources& likeliest,
                                                           Budget& budget);

}  // namespace clio::causal
