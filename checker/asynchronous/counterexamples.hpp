#pragma once

#include "checker/engines/engine.hpp"

namespace clio::asynchronous {

/// Shrinks, validates and explains a violation. The violation was found in `view`, which is a transformed form of `history`.
[[nodiscard]] Counterexample counterexample_of(const History& history, const Model& model, const History& view, const Finding& finding,
                                               const Limits& limits);

}  // namespace clio::asynchronous
