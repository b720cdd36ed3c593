#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// True if the counterexample of another model also shows why the history violates `model`. Its operations must prove that, and the few
/// that are drawn must violate the model on their own. False if that takes more than a short search.
[[nodiscard]] bool also_shows(const History& history, const Counterexample& counterexample, const Model& model);

}  // namespace clio
