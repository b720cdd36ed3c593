#pragma once

#include "checker/minimise/decide.hpp"

namespace clio {

/// Ensures that the operations in the counterexample's *picture* (the diagram that users see) are enough to violate the model. Initially,
/// the picture contains only the operations that the explanation mentions. If these operations alone satisfy the model, the rest of the
/// counterexample is added to the picture. If the picture would then be too large, a note is added instead, which says that the picture is
/// incomplete.
void complete_picture(const History& history, const Model& model, const Decide& decide, const Limits& limits,
                      Counterexample& counterexample);

}  // namespace clio
