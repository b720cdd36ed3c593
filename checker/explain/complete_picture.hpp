#pragma once

#include "checker/explain/explain.hpp"

namespace clio {

/// A story shows only the operations that its sentence is about. If the model allows these on their own, this adds the rest of the
/// counterexample. If that is too much for a picture, a remark says that the picture is incomplete.
void complete_picture(const History& history, const Model& model, const Decide& decide, const Limits& limits,
                      Counterexample& counterexample);

}  // namespace clio
