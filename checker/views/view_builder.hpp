#pragma once

#include <cstddef>
#include <optional>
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

/// For causal and pram: a serial view of the process that also holds the writes which it has not seen, as certificates need it. Nothing
/// if the sources in `witness` allow none. Cost: O(n log n). Throws LimitReached.
[[nodiscard]] std::optional<std::vector<OpId>> complete_order(const BaseRelations& relations, const Model& model,
                                                              const ViewWitness& witness, ProcessId process, Budget& budget);

}  // namespace clio
