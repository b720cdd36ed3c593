#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// True if a report can reuse another model's counterexample for `model`. A short search must confirm two things: the whole counterexample
/// violates `model`, and so does the part that the report draws (Counterexample::shown).
[[nodiscard]] bool also_shows(const History& history, const Counterexample& counterexample, const Model& model);

}  // namespace clio
