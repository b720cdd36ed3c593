#pragma once

#include <cstddef>
#include <vector>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"

namespace clio {

/// The views of all processes, for the sources and the agreed order in `witness`. A view is serial if these allow it. Otherwise it orders
/// only writes, and for weak-causal it covers as many reads as one order can. Precondition: the sources satisfy the model.
/// Cost: O(n) for each attempt at an order, and O(n * processes) in the worst case. The result is empty if `attempts_max` are not enough.
/// Throws LimitReached.
[[nodiscard]] std::vector<ProcessView> build_views(const BaseRelations& relations, const Model& model, const ViewWitness& witness,
                                                   std::size_t attempts_max, Budget& budget);

}  // namespace clio
