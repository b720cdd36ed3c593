#pragma once

#include "checker/engines/causal/sources.hpp"
#include "checker/engines/engine.hpp"

namespace clio::causal {

/// Tries a few choices of sources: the likeliest ones, then those of simulated stores (lazy_store.hpp). The model's theory judges each.
/// The answer is satisfied or unknown. Precondition: every ok read has a candidate.
[[nodiscard]] Finding guess_sources(const Candidates& candidates, const CertainSources& certain, const Model& model, Budget& budget);

}  // namespace clio::causal
