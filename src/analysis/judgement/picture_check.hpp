#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// True if `counterexample`, which was found for another model, also explains why the history violates `model`. That requires that its
/// operations prove the violation, and that the subset drawn in its picture violates `model` too. Returns false if a short search cannot
/// confirm both.
[[nodiscard]] bool also_shows(const History& history, const Counterexample& counterexample, const Model& model);

}  // namespace clio
