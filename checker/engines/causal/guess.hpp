#pragma once

#include "checker/engines/causal/sources.hpp"
#include "checker/engines/engine.hpp"

namespace clio::causal {

/// Guesses the source of every read, which is the write whose value it returned, and checks the guess against the model. It first tries the
/// likeliest sources, and then the sources that simulated stores produce (lazy_store.hpp). Returns satisfied or unknown. Precondition:
/// every ok read has a possible source.
[[nodiscard]] Finding guess_sources(const Candidates& candidates, const CertainSources& certain, const Model& model, Budget& budget);

}  // namespace clio::causal
