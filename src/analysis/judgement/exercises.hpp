#pragma once

#include <vector>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Returns the models that a university exercise typically asks about, if the history looks like an exercise: a hand-typed diagram without
/// transactions, or a textbook schedule of transactions. Otherwise returns an empty list.
[[nodiscard]] std::vector<const Model*> models_of_an_exercise(const History& history);

/// Returns warnings for students. One warns that the verdict on linearizability may be an accident of the diagram's layout. The other warns
/// that Clio's model `serializable` and the textbook definitions of serializability disagree on this schedule.
[[nodiscard]] std::vector<Warning> warnings_on_an_exercise(const Judgement& judgement, const Limits& limits);

}  // namespace clio
