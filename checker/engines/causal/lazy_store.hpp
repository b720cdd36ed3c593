#pragma once

#include <cstdint>
#include <optional>

#include "checker/engines/causal/sources.hpp"
#include "checker/limits.hpp"

namespace clio::causal {

/// How the replicas of a simulated store apply the writes of others.
enum class Replication : std::uint8_t {
  fifo,              ///< in the order of each session, and the write that arrives last wins: pram
  causal,            ///< in causal order, and the write that arrives last wins: causal
  last_writer_wins,  ///< in causal order, and the write that was made last wins: causal-convergent
};

/// Simulates a store that delivers as few writes as it can, and returns the writes that its reads returned. A few of them may break the
/// store's rules, so a theory has to judge them. Returns nothing if the simulation gave up.
/// `likeliest` holds a candidate for every read that has one. Cost: O(n log n) time and O(n) memory.
[[nodiscard]] std::optional<Sources> sources_of_lazy_store(const Candidates& candidates, Replication replication, const Sources& likeliest,
                                                           Budget& budget);

}  // namespace clio::causal
