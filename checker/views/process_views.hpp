#pragma once

#include <cstddef>
#include <span>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"
#include "checker/witnesses/validated_views.hpp"

namespace clio {

/// True for causal, weak-causal, causal-convergent, pram and the session guarantees.
[[nodiscard]] bool has_views(const Model& model);

/// Returns the views that prove a satisfied verdict, checked by the validator. `others` are other verdicts on the same history; their
/// witnesses are reused if possible, to avoid a new search. Views exist only for registers without transactions. Precondition:
/// has_views(*verdict.model).
/// Cost: O(n) for each process, plus a second check of the model if a read has several possible sources.
[[nodiscard]] ProcessViews process_views(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others = {},
                                         const Limits& limits = {}, std::size_t steps_max = kViewStepsMax);

}  // namespace clio
