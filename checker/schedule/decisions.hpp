#pragma once

#include <cstddef>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/schedule/schedule.hpp"

namespace clio {

/// Decides the models that judge the history as it is. Each of the `verdicts` names its model. The function attempts the models in the
/// order that Schedule chooses, validates the evidence for each verdict, and derives the verdicts that follow for other models.
///
/// A history with at most `at_once_max` operations goes straight to the complete search (see Stage).
void decide_by_stages(const BaseRelations& relations, std::vector<Verdict*> verdicts, const CheckOptions& options, std::size_t at_once_max,
                      Chosen chosen);

}  // namespace clio
